package io.quorate.apps.approvals.cli;

import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import java.nio.file.Path;
import java.util.Optional;

/** The key of a person or requester. */
sealed interface StatementSigner permits StatementSigner.QuorateKey, SshKeygen {
    /** The fingerprint of the public key, which is known without unlocking the key. */
    String fingerprint() throws InterruptedException;

    /**
     * Signs a statement.
     *
     * @throws OperatorException if the key does not sign, or signs in a form that the chain refuses
     */
    VoteSignature sign(StatementText statement) throws InterruptedException;

    /** A key from {@code quorate key generate}, in the file that an option names. */
    record QuorateKey(String option, Path file, Optional<Path> passphraseFile, Terminal terminal)
            implements StatementSigner {
        @Override
        public String fingerprint() {
            return VoterKey.of(KeyFiles.publicKey(option, file)).fingerprint();
        }

        @Override
        public VoteSignature sign(StatementText statement) {
            return VoteSignature.sign(KeyFiles.load(option, file, passphraseFile, terminal), statement);
        }
    }
}
