package io.quorate.protocol.types;

import io.quorate.crypto.signature.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The votes of some validators for one subject: a notarization, nullification or finalization once they are a quorum.
 *
 * <p>Signatures are in set order, one for each signer. Neither the quorum nor the signatures are checked here: see
 * {@code Verified}.
 */
public record Certificate(VoteSubject subject, Signers signers, List<Signature> signatures) {
    /**
     * Checks that there is a signature for each signer.
     *
     * @throws IllegalArgumentException if not
     */
    public Certificate {
        signatures = List.copyOf(signatures);
        if (signers.count() != signatures.size()) {
            throw new IllegalArgumentException(
                    signers.count() + " signers but " + signatures.size() + " signatures in a certificate");
        }
    }

    /** The kind of its votes. */
    public VoteKind kind() {
        return subject.kind();
    }

    /** The round of its votes. */
    public Round round() {
        return subject.round();
    }

    /** The view of its votes. */
    public View view() {
        return subject.view();
    }

    /** The vote of a validator, if it is one of the signers. */
    public Optional<Vote> voteOf(ValidatorIndex validator) {
        if (validator.number() >= signers.setSize() || !signers.contains(validator)) {
            return Optional.empty();
        }
        int at = 0;
        for (int i = signers.nextAfter(-1); i != validator.number(); i = signers.nextAfter(i)) {
            at++;
        }
        return Optional.of(new Vote(subject, validator, signatures.get(at)));
    }

    /** The votes in this certificate, in set order. */
    public List<Vote> votes() {
        List<Vote> votes = new ArrayList<>(signatures.size());
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            votes.add(new Vote(subject, new ValidatorIndex(i), signatures.get(votes.size())));
        }
        return votes;
    }

    /** Length of all signatures together, in bytes. */
    public int signatureBytes() {
        int bytes = 0;
        for (Signature signature : signatures) {
            bytes += signature.length();
        }
        return bytes;
    }
}
