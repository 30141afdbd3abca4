package io.quorate.benchmarks.system;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeKeys;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a chain like {@code local4} with any number of validators. Their keys have no passphrase, which would take seconds each. */
final class GeneratedChain {
    private GeneratedChain() {}

    /** Generates keys in each base path, writes the genesis file, and returns the node keys. */
    static List<PublicKey> write(Path file, List<Path> basePaths) throws IOException {
        Genesis template = Chains.load(MeasuredCluster.CHAIN);
        List<Genesis.Member> members = basePaths.stream()
                .map(base -> MemberFiles.founder(
                        memberFile(base), template.members().get(0).stake()))
                .toList();
        Genesis genesis = new Genesis(
                template.chain(),
                "benchmark",
                true,
                template.time(),
                template.scheme(),
                template.delta(),
                template.blockInterval(),
                template.epochDuration(),
                template.limits(),
                members);
        Files.write(file, GenesisFile.write(genesis.withModules(template.modules())));
        return basePaths.stream()
                .map(base -> key(base, KeyPurpose.NODE).publicKey())
                .toList();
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
