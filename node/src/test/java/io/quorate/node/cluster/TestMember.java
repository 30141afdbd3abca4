package io.quorate.node.cluster;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The private keys of a member in a test.
 *
 * @param nodes at least one node key; the member's node in an {@link InProcessCluster} uses the first
 */
public record TestMember(String name, KeyEntry owner, KeyEntry operator, KeyEntry consensus, List<KeyEntry> nodes) {
    public TestMember {
        nodes = List.copyOf(nodes);
    }

    /** Derives Ed25519 keys from the member's name, with one node key. */
    public static TestMember of(String name) {
        return of(name, 1);
    }

    /** Derives Ed25519 keys from the member's name, with this many node keys. */
    public static TestMember of(String name, int nodeKeys) {
        return new TestMember(
                name,
                derive(KeyPurpose.OWNER, name),
                derive(KeyPurpose.OPERATOR, name),
                derive(KeyPurpose.CONSENSUS, name),
                IntStream.range(0, nodeKeys)
                        .mapToObj(number -> derive(KeyPurpose.NODE, name + " " + number))
                        .toList());
    }

    private static KeyEntry derive(KeyPurpose purpose, String label) {
        byte[] text = (purpose + " of " + label).getBytes(StandardCharsets.UTF_8);
        return KeyEntry.of(
                purpose, SignatureSchemes.ed25519(), Sha256.hash(text).toBytes());
    }

    /** The signed member file with all of these keys. */
    public MemberFile file() {
        List<Map.Entry<Role, Signer>> keys = new ArrayList<>(List.of(
                Map.entry(Role.OWNER, owner.signer()),
                Map.entry(Role.OPERATOR, operator.signer()),
                Map.entry(Role.CONSENSUS, consensus.signer())));
        nodes.forEach(node -> keys.add(Map.entry(Role.NODE, node.signer())));
        return MemberFiles.create(name, keys, List.of());
    }
}
