package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.modules.proto.ApprovalsProto.Key;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;

/** Converts the keys of a policy between their two forms. Stateless. */
public final class PolicyKeys {
    private PolicyKeys() {}

    /**
     * Decodes a key. Its curve point is not checked, because an invalid key has no valid signature.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static VoterKey decode(Key key) {
        return switch (key.getKindCase()) {
            case SSH -> new VoterKey.Ssh(SshPublicKey.decode(key.getSsh().toByteArray()));
            case POST_QUANTUM ->
                new VoterKey.PostQuantum(PublicKey.of(key.getPostQuantum().toByteArray()));
            case KIND_NOT_SET -> throw new IllegalArgumentException("a key is missing");
        };
    }

    /** The key as a version lists it. */
    public static Key encode(VoterKey key) {
        if (key instanceof VoterKey.Ssh ssh) {
            return Key.newBuilder()
                    .setSsh(ByteString.copyFrom(ssh.key().toBytes()))
                    .build();
        }
        return Key.newBuilder()
                .setPostQuantum(ByteString.copyFrom(key.material().toBytes()))
                .build();
    }

    /**
     * The key that has signed a stored statement.
     *
     * @throws IllegalArgumentException if its signature is missing or malformed
     */
    public static VoterKey signerOf(Signed statement) {
        return VoteSignature.of(statement.getSignature()).key();
    }
}
