package io.quorate.cli.approvals;

import io.quorate.crypto.signature.Signer;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import java.util.Optional;

/** An approver's key. */
sealed interface StatementSigner permits StatementSigner.QuorateKey, SshKeygen {
    /** The public key, if it is known before signing. */
    Optional<VoterKey> publicKey();

    /**
     * Signs a statement.
     *
     * @throws OperatorException if the key does not sign, or signs in a form that the chain refuses
     */
    VoteSignature sign(VoteStatement statement) throws InterruptedException;

    /** A key from {@code quorate key generate}. */
    record QuorateKey(Signer signer) implements StatementSigner {
        @Override
        public Optional<VoterKey> publicKey() {
            return Optional.of(VoterKey.of(signer.publicKey()));
        }

        @Override
        public VoteSignature sign(VoteStatement statement) {
            return VoteSignature.sign(signer, statement);
        }
    }
}
