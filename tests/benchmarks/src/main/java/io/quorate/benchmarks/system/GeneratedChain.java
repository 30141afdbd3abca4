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

/**
 * Writes a chain like {@code local4} with any number of validators. Their keys have no passphrase, which would take
 * seconds each.
 */
record GeneratedChain(Duration delta) {
    /**
     * Every block then holds a transaction. And a node does not take the wait for the first block as a sign that it was
     * left behind, upon which it would ask all peers for snapshots.
     */
    private static final Duration BLOCK_INTERVAL = Parameters.MAX_BLOCK_INTERVAL;

    /** Longer than a benchmark, so that no run includes the change of an epoch. */
    private static final Duration EPOCH = Duration.ofDays(1);

    /** A hundred validators need about 70 s on two cores to start and to connect. */
    private static final long MILLIS_PER_PAIR = 7;

    /** The first validator is the only bootnode, so the others find each other by peer exchange. */
    void write(Path root, List<ValidatorHome> homes) throws IOException {
        // Nodes whose genesis block is old would ask all peers for snapshots, so it is dated after the handshakes.
        BlockTime time = new BlockTime(System.currentTimeMillis() + MILLIS_PER_PAIR * homes.size() * homes.size());
        Path file = root.resolve("genesis.json");
        ValidatorHome first = homes.get(0);
        String bootnode =
                first.asBootnode(key(first.basePath(), KeyPurpose.NODE).publicKey());
        for (ValidatorHome home : homes) {
            home.writeSettings(
                    home.equals(first) ? List.of() : List.of(bootnode),
                    Map.of("chain", file.toString(), "memory", "512MB"));
        }
        Genesis template = Chains.load("local4");
        List<Genesis.Member> members = homes.stream()
                .map(home -> MemberFiles.founder(
                        memberFile(home.name(), home.basePath()),
                        template.members().get(0).stake()))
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

    private static MemberFile memberFile(String name, Path base) {
        return MemberFiles.create(
                name,
                List.of(
                        Map.entry(Role.OWNER, key(base, KeyPurpose.OWNER)),
                        Map.entry(Role.OPERATOR, key(base, KeyPurpose.OPERATOR)),
                        Map.entry(Role.NODE, key(base, KeyPurpose.NODE)),
                        Map.entry(Role.CONSENSUS, key(base, KeyPurpose.CONSENSUS))),
                List.of());
    }

    static Signer key(Path base, KeyPurpose purpose) {
        return Keystore.open(NodeKeys.directory(base))
                .loadOrGenerate(purpose.id(), purpose, Optional.empty())
                .signer();
    }
}
