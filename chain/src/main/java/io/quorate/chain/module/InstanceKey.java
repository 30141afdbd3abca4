package io.quorate.chain.module;

import io.quorate.chain.proto.MembersProto;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.protocol.types.BlockTime;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What the chain records about a key that an instance has, or once had. {@link ReadContext#instanceKey} gives the address
 * of an instance's active key. Immutable.
 *
 * @param ssh the key itself, if it was registered as an SSH key
 * @param stolen the block time at which it was revoked as stolen, if it was
 */
public record InstanceKey(PublicKey address, Optional<SshPublicKey> ssh, Optional<BlockTime> stolen) {
    /** The keys of all members and roles, by address in hex. An entry is never deleted. */
    public static final Table<MembersProto.Key> TABLE =
            Table.of("members", "keys", MembersProto.Key.getDefaultInstance());

    private static final byte[] SSH_ADDRESS_TAG = "quorate.ssh-address.v1".getBytes(StandardCharsets.US_ASCII);

    /** The record of the key with this address; empty if no member has ever had it. */
    public static Optional<InstanceKey> find(StateReader state, PublicKey address) {
        return state.get(TABLE, address.toHex())
                .map(key -> new InstanceKey(
                        address,
                        key.getSshKey().isEmpty()
                                ? Optional.empty()
                                : Optional.of(
                                        SshPublicKey.decode(key.getSshKey().toByteArray())),
                        key.hasStolenTime() ? Optional.of(new BlockTime(key.getStolenTime())) : Optional.empty()));
    }

    /**
     * The address of an SSH key as a key of a member (encodings.md, Keys and signatures). It depends on the member, so
     * nobody can reserve another member's public key by registering it first. It depends on no more of the key than its
     * point, so a stolen key cannot return in another form. It begins with the length 0, which no key has, so no
     * transaction can be signed for it.
     */
    public static PublicKey addressOf(String member, SshPublicKey key) {
        byte[] hash = Sha256.hash(
                        SSH_ADDRESS_TAG,
                        Encoding.utf8(member),
                        new byte[1],
                        key.point().toBytes())
                .toBytes();
        return PublicKey.of(ByteBuffer.allocate(PublicKey.ADDRESS_BYTES)
                .putShort((short) 0)
                .put(hash)
                .array());
    }
}
