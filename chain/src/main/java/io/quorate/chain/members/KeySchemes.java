package io.quorate.chain.members;

import com.google.protobuf.ByteString;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;

/**
 * Verifies signatures of members' keys. Thread-safe.
 *
 * @param votes the scheme of consensus keys, and of long owner, operator and instance keys
 * @param transactions the scheme of all other keys (Ed25519)
 */
public record KeySchemes(SignatureScheme votes, SignatureScheme transactions) {
    /** Whether the key is valid for its role, and has signed the statement. Never throws for malformed input. */
    public boolean verifies(Role role, ByteString key, byte[] statement, ByteString signature) {
        if (key.isEmpty()
                || key.size() > PublicKey.MAX_BYTES
                || signature.isEmpty()
                || signature.size() > Signature.MAX_BYTES) {
            return false;
        }
        boolean isLong = key.size() > PublicKey.ADDRESS_BYTES && role != Role.NODE;
        SignatureScheme scheme = isLong || role == Role.CONSENSUS ? votes : transactions;
        PublicKey signer = Members.key(key);
        return scheme.isCanonicalKey(signer) && scheme.verify(signer, statement, Signature.of(signature.toByteArray()));
    }
}
