package io.quorate.chain.members;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The statement with which a key agrees to serve a member: see encodings.md, Members. It names the owner key, so it is
 * useless to a member of the same name on another chain.
 */
public final class KeyPossession {
    private static final byte[] TAG = "quorate.possession.v1".getBytes(StandardCharsets.US_ASCII);

    private KeyPossession() {}

    /**
     * The bytes that the key signs.
     *
     * @param owner the member's owner key or its address; for a new owner key, that key itself
     */
    public static byte[] statement(String member, PublicKey owner, Role role) {
        byte[] name = Encoding.utf8(member);
        byte[] address = owner.address().toBytes();
        return ByteBuffer.allocate(TAG.length + name.length + address.length + 3)
                .put(TAG)
                .put((byte) name.length)
                .put(name)
                .put((byte) address.length)
                .put(address)
                .put((byte) role.getNumber())
                .array();
    }

    /** Signs the statement. */
    public static ByteString prove(Signer key, String member, PublicKey owner, Role role) {
        return ByteString.copyFrom(key.sign(statement(member, owner, role)).toBytes());
    }

    /** The call with which an operator key registers an instance, or gives it this new key. */
    public static Operation registerInstance(String instance, Signer key, PublicKey owner, List<String> prefixes) {
        MembersProto.Call.Builder call = MembersProto.Call.newBuilder();
        call.getRegisterInstanceBuilder()
                .setName(Names.requireFull("an instance", instance))
                .setKey(Members.bytes(key.publicKey()))
                .setProof(prove(key, Names.member(instance).orElseThrow(), owner, Role.INSTANCE))
                .addAllPrefixes(prefixes);
        return Operation.of(Members.MODULE, call.build());
    }
}
