package io.quorate.node.config;

import io.quorate.api.application.Applications;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Founders with member files, whose keys follow from their names and are not development keys. */
public final class TestFounders {
    private TestFounders() {}

    public static Signer key(String member, Role role) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash((member + " " + role).getBytes(StandardCharsets.UTF_8))
                        .toBytes());
    }

    public static MemberFile file(String name) {
        return file(name, Map.of());
    }

    /** A member file that has other keys for some roles. */
    public static MemberFile file(String name, Map<Role, Signer> others) {
        return MemberFiles.create(
                name,
                Stream.of(Role.OWNER, Role.OPERATOR, Role.NODE, Role.CONSENSUS)
                        .map(role -> Map.entry(role, others.getOrDefault(role, key(name, role))))
                        .toList(),
                List.of());
    }

    /** The genesis file of the chain {@code production}, which is not for development. */
    public static byte[] genesis(MemberFile... files) {
        Genesis local = Chains.load("local");
        return GenesisFile.write(new Genesis(
                        local.chain(),
                        "production",
                        false,
                        local.time(),
                        local.scheme(),
                        local.delta(),
                        local.blockInterval(),
                        local.epochDuration(),
                        local.limits(),
                        Stream.of(files)
                                .map(file -> MemberFiles.founder(file, new VotingPower(100)))
                                .toList())
                .withModules(Applications.modules().specs()));
    }
}
