package io.quorate.system.nightly.pages;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Table;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.rpc.CounterModule;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A module that misbehaves as its call says. Its jar is not metered, because the check would refuse it. */
public final class FaultyModule implements ChainModule<Empty, StringValue, Empty, Empty> {
    private static final Empty NONE = Empty.getDefaultInstance();
    private static final Table<Empty> MARKS = Table.of("faulty", "marks", NONE);

    /** Writes the jar, and adds its module to a genesis file, as only the commands of earlier releases would. */
    static void addTo(Path genesisFile, Path file) throws IOException {
        Genesis genesis = GenesisFile.read(genesisFile);
        List<ModuleSpec> modules = new ArrayList<>(genesis.modules());
        modules.add(ModuleJar.read(CounterModule.unmeteredJar(file, FaultyModule.class))
                .spec(new FaultyModule().schema()));
        Files.write(genesisFile, GenesisFile.write(genesis.withModules(modules)));
    }

    @Override
    public ModuleSchema<Empty, StringValue, Empty, Empty> schema() {
        return ModuleSchema.of("faulty", 1, NONE, StringValue.getDefaultInstance(), NONE, NONE)
                .withTables(MARKS);
    }

    @Override
    public Empty execute(CallContext context, StringValue call) {
        switch (call.getValue()) {
            case "exhaust" -> IntStream.range(0, 100_000).forEach(i -> context.put(MARKS, "mark " + i, NONE));
            case "throw" -> throw new IllegalStateException("a planted bug");
            // Only the process with this id gets another result.
            default ->
                context.put(
                        MARKS, String.valueOf(ProcessHandle.current().pid() == Long.parseLong(call.getValue())), NONE);
        }
        return NONE;
    }

    @Override
    public Message query(ReadContext context, Empty request) {
        return NONE;
    }
}
