package io.quorate.protocol.replica;

import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.safety.SafetyRules;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Has this replica's votes signed. No other class does. It asks {@link SafetyRules} whether a vote may be signed, requests
 * the signature, and writes the vote to the journal. The vote is sent only after the step's sync.
 * See consensus.md, Persist before send.
 */
record VoteSigner(EpochSigner signer, SigningJournal journal, SafetyRules safetyRules) {
    /**
     * Requests a vote, or uses the one that was signed for its subject before.
     *
     * @param use gets the vote at most once, now or in a later step
     * @return the reason, if the vote is not allowed
     */
    Optional<Rejection> sign(SigningRequest.OfVote request, ValidatorIndex validator, Consumer<Vote> use) {
        Subject subject = request.subject();
        Optional<Vote> before = safetyRules.find(subject);
        if (before.isPresent()) {
            use.accept(before.get());
            return Optional.empty();
        }
        Optional<Rejection> rejection = safetyRules.check(subject);
        if (rejection.isEmpty()) {
            signer.sign(request, signature -> use.accept(record(new Vote(subject, validator, signature))));
        }
        return rejection;
    }

    private Vote record(Vote vote) {
        // consensus.md, Signers: a vote whose round was decided meanwhile is only sent, as a heartbeat
        if (vote.subject().round().isAfter(safetyRules.floor())
                && safetyRules.find(vote.subject()).isEmpty()) {
            journal.append(new SigningJournal.Entry.Signed(vote));
            safetyRules.record(vote);
        }
        return vote;
    }
}
