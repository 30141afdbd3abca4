package io.quorate.node.rpc;

import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.module.ModuleJar;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Describes a cluster whose chain has {@link CounterModule}, and alice as its only member. */
public final class CounterChain {
    private CounterChain() {}

    public static InProcessCluster.Builder in(Path directory) throws IOException {
        return in(directory, ModuleJar.read(CounterModule.jar(directory)));
    }

    /** @param jar holds {@link CounterModule} */
    public static InProcessCluster.Builder in(Path directory, ModuleJar jar) {
        List<ModuleSpec> specs = new ArrayList<>(Applications.modules().specs());
        specs.add(jar.spec(new CounterModule().schema()));
        JsonNode modules =
                GenesisFormat.tree(Chains.load("dev").withModules(specs)).get("modules");
        return InProcessCluster.in(directory)
                .validators("alice")
                .genesis(json -> json.set("modules", modules))
                .setting("module", jar.file().toString());
    }
}
