package io.quorate.cli.options;

import io.quorate.api.json.Doc;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.ChainId;
import java.nio.file.Path;
import java.util.Optional;

/** A statement that was signed at a signer's host, for a rotation or for joining. It holds no secret. */
public record SignerProofFile(
        @Doc("the consensus key at the signer") PublicKey key,
        @Doc("its signature of the statement") Signature proof,

        @Doc("in a rotation, the signature of the old key, if the signer holds that too")
        Optional<Signature> oldProof) {
    public static SignerProofFile read(Path file) {
        return JsonFiles.read(
                file, SignerProofFile.class, "a file of quorate signer prove --for rotation or --for join");
    }

    /** The statement with which a key agrees to validate for an account. */
    public static SignerProofFile toJoin(Signer key, ChainId chain, PublicKey account) {
        return new SignerProofFile(
                key.publicKey(), key.sign(KeyProofs.join(chain, account, key.publicKey())), Optional.empty());
    }
}
