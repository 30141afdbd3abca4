package io.quorate.system.fuzz;

import io.quorate.api.module.rules.ModuleClassesTarget;
import io.quorate.apps.abci.core.BatchesTarget;
import io.quorate.apps.abci.genesis.ApplicationGenesisTarget;
import io.quorate.apps.abci.rpc.CometRequestsTarget;
import io.quorate.apps.abci.runtime.AbciResponsesTarget;
import io.quorate.apps.log.cli.LogFilesTarget;
import io.quorate.cli.keys.KeyFilesTarget;
import io.quorate.client.DisclosuresTarget;
import io.quorate.client.ReceiptsTarget;
import io.quorate.network.p2p.discovery.PeersTarget;
import io.quorate.node.rpc.RequestsTarget;
import io.quorate.node.rpc.access.ScopesTarget;
import io.quorate.node.rpc.jwt.JwtsTarget;
import io.quorate.node.snapshot.SnapshotFileTarget;
import io.quorate.node.snapshot.SnapshotTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What {@code scripts/fuzz} and Jazzer call. Jazzer finds its methods by name, so no test depends on Jazzer. */
public final class FuzzDriver {
    static final Map<String, Factory> TARGETS = new TreeMap<>(Map.ofEntries(
            Map.<String, Factory>entry("frames", scratch -> new FramesTarget()),
            Map.entry("abci-batches", scratch -> new BatchesTarget()),
            Map.entry("abci-genesis", scratch -> new ApplicationGenesisTarget()),
            Map.entry("abci-requests", CometRequestsTarget::new),
            Map.entry("abci-responses", scratch -> new AbciResponsesTarget()),
            Map.entry("answers", AnswersTarget::new),
            Map.entry("approvals", scratch -> new ApprovalsTarget()),
            Map.entry("disclosures", scratch -> new DisclosuresTarget()),
            Map.entry("envelopes", scratch -> new EnvelopesTarget()),
            Map.entry("jwts", JwtsTarget::new),
            Map.entry("log-calls", scratch -> new LogCallsTarget()),
            Map.entry("log-records", scratch -> new LogRecordsTarget()),
            Map.entry("module-classes", scratch -> new ModuleClassesTarget()),
            Map.entry("execution", scratch -> new ExecutionTarget()),
            Map.entry("genesis", scratch -> new GenesisTarget()),
            Map.entry("key-files", KeyFilesTarget::new),
            Map.entry("log-files", scratch -> new LogFilesTarget()),
            Map.entry("peers", scratch -> new PeersTarget()),
            Map.entry("receipts", scratch -> new ReceiptsTarget()),
            Map.entry("requests", RequestsTarget::new),
            Map.entry("scopes", ScopesTarget::new),
            Map.entry("signatures", scratch -> new SignaturesTarget()),
            Map.entry("snapshot", scratch -> new SnapshotTarget()),
            Map.entry("snapshot-file", SnapshotFileTarget::new),
            Map.entry("signer", scratch -> new SignerTarget()),
            Map.entry("wire", scratch -> new WireTarget())));

    private static FuzzTarget fuzzed;

    interface Factory {
        FuzzTarget create(Path scratch) throws Exception;
    }

    private FuzzDriver() {}

    /** {@code list}, {@code unpack TARGET DIRECTORY} or {@code pack TARGET DIRECTORY}. */
    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "list" -> System.out.println(String.join(" ", TARGETS.keySet()));
            case "unpack" -> unpack(arguments[1], Path.of(arguments[2]));
            case "pack" -> System.out.println(new FuzzCorpus(arguments[1]).replaceBy(Path.of(arguments[2])));
            default -> throw new IllegalArgumentException("unknown command " + arguments[0] + ": use scripts/fuzz");
        }
    }

    private static void unpack(String name, Path directory) throws Exception {
        List<byte[]> inputs = new ArrayList<>(new FuzzCorpus(name).read());
        try (FuzzTarget target = create(name)) {
            inputs.addAll(target.seeds());
        }
        for (int i = 0; i < inputs.size(); i++) {
            Files.write(directory.resolve("stored-" + i), inputs.get(i));
        }
    }

    private static FuzzTarget create(String name) throws Exception {
        return TARGETS.get(name).create(Files.createTempDirectory(name));
    }

    public static void fuzzerInitialize(String[] arguments) throws Exception {
        fuzzed = create(arguments[0]);
        // Jazzer instruments classes as they load, which must not count against the time limit of the first input.
        fuzzed.accepts(new byte[0]);
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        fuzzed.accepts(input);
    }
}
