package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.module.ModuleJar;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.Ledger;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.rpc.builtin.InstanceKeys;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.runtime.LocalNodes;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.Access;
import io.quorate.protocol.types.ModuleSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The only validator of a chain with {@link CounterModule}, and its RPC server, in this process. */
public record CounterNode(Node node, RpcServer server, Path genesisFile) implements AutoCloseable {
    /** Returns once a block is final. */
    public static CounterNode start(Path directory) throws Exception {
        return start(directory, Access.OPEN);
    }

    /** Returns once a block is final. The only member is alice. */
    public static CounterNode start(Path directory, Access access) throws Exception {
        ModuleJar jar = ModuleJar.read(CounterModule.jar(directory));
        List<ModuleSpec> modules = new ArrayList<>(Ledger.SPECS);
        modules.add(jar.spec(new CounterModule().schema()));
        Path genesis = Files.write(
                directory.resolve("genesis.json"),
                GenesisFile.write(Chains.load("dev").withModules(modules).withAccess(access)));
        Map<String, String> settings =
                Map.of("chain", genesis.toString(), "module", jar.file().toString());
        Node node = LocalNodes.start(new LocalNodes(directory).config(DevelopmentKeys.ALICE, settings));
        CountDownLatch finalized = new CountDownLatch(1);
        node.onFinal(() -> true, finalized::countDown);
        assertThat(finalized.await(2, TimeUnit.MINUTES)).isTrue();
        InstanceKeys keys = new InstanceKeys(
                Keystore.open(directory.resolve("instances")),
                Optional.empty(),
                node.keys().operator().signer(),
                SignatureSchemes.ed25519(),
                20);
        return new CounterNode(node, RpcServer.start(RpcHarness.defaults(), node, keys, Clocks.system()), genesis);
    }

    public String url() {
        return "http://127.0.0.1:" + server.address().getPort();
    }

    @Override
    public void close() {
        server.close();
        node.close();
    }
}
