package io.quorate.cli.genesis;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.PeerIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The keys that a new member keeps on its node: membership.md, Found a network.
 *
 * @param operator the keystore's operator key
 * @param consensus empty for a member without a validator
 */
public record NodeKeySet(KeyEntry operator, KeyEntry node, Optional<KeyEntry> consensus) {
    /**
     * The keys for a chain of this scheme.
     *
     * @param source loads or generates the key of a purpose and a scheme
     */
    public static NodeKeySet of(
            SignatureScheme votes, boolean validator, BiFunction<KeyPurpose, SignatureScheme, KeyEntry> source) {
        return new NodeKeySet(
                source.apply(KeyPurpose.OPERATOR, votes.newest()),
                source.apply(KeyPurpose.NODE, SignatureSchemes.ed25519()),
                validator ? Optional.of(source.apply(KeyPurpose.CONSENSUS, votes)) : Optional.empty());
    }

    List<KeyEntry> all() {
        return Stream.concat(Stream.of(operator, node), consensus.stream()).toList();
    }

    /** The member file, signed by these keys and the owner key. Its addresses end in the node's peer id. */
    public MemberFile memberFile(String name, KeyEntry owner, List<Multiaddr> addresses) {
        List<Map.Entry<Role, Signer>> keys = new ArrayList<>();
        keys.add(Map.entry(Role.OWNER, owner.signer()));
        keys.add(Map.entry(Role.OPERATOR, operator.signer()));
        keys.add(Map.entry(Role.NODE, node.signer()));
        consensus.ifPresent(key -> keys.add(Map.entry(Role.CONSENSUS, key.signer())));
        return MemberFiles.create(
                name,
                keys,
                addresses.stream()
                        .map(address ->
                                address.withPeer(PeerIds.of(node.publicKey())).toString())
                        .toList());
    }
}
