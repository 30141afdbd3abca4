package io.quorate.benchmarks.system;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeKeys;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a chain like {@code local4} with any number of validators. Their keys have no passphrase, which would take seconds each. */
final class GeneratedChain {
    /**
     * Every block then holds a transaction. And a node does not take the wait for the first block as a sign that it was left
     * behind, upon which it would ask all peers for snapshots.
     */
    private static final Duration BLOCK_INTERVAL = Parameters.MAX_BLOCK_INTERVAL;

    /** Longer than a benchmark, so that no run includes the change of an epoch. */
    private static final Duration EPOCH = Duration.ofDays(1);

    private GeneratedChain() {}

    /** Generates keys in each base path, and writes the genesis file. Each member is named after its base path. */
    static void write(Path file, List<Path> basePaths, BlockTime time, Duration delta) throws IOException {
        Genesis template = Chains.load(MeasuredCluster.CHAIN);
        List<Genesis.Member> members = basePaths.stream()
                .map(base -> MemberFiles.founder(
                        memberFile(base), template.members().get(0).stake()))
                .toList();
        Genesis genesis = new Genesis(
                template.chain(),
                "benchmark",
                true,
                time,
                template.scheme(),
                delta,
                BLOCK_INTERVAL,
                EPOCH,
                template.limits(),
                members);
        Files.write(file, GenesisFile.write(genesis.withModules(template.modules())));
    }

    private static MemberFile memberFile(Path base) {
        return MemberFiles.create(
                String.valueOf(base.getFileName()),
                List.of(
                        Map.entry(Role.OWNER, key(base, KeyPurpose.OWNER)),
                        Map.entry(Role.OPERATOR, key(base, KeyPurpose.OPERATOR)),
                        Map.entry(Role.NODE, key(base, KeyPurpose.NODE)),
                        Map.entry(Role.CONSENSUS, key(base, KeyPurpose.CONSENSUS))),
                List.of());
    }

    private static Signer key(Path base, KeyPurpose purpose) {
        return Keystore.open(NodeKeys.directory(base))
                .loadOrGenerate(purpose.id(), purpose, Optional.empty())
                .signer();
    }
}
