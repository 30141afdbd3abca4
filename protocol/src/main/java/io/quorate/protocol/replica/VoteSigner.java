package io.quorate.protocol.replica;

import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.safety.SafetyRules;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gets this replica's votes signed; no other class does. It asks {@link SafetyRules} whether a vote may be signed,
 * requests the signature, and appends the vote to the journal. The {@link Outbox} sends the vote only after the step
 * has synced the journal. See consensus.md, Persist before send.
 */
record VoteSigner(EpochSigner signer, SigningJournal journal, SafetyRules safetyRules) {
    /**
     * Requests a vote, or reuses the one that was signed for its subject before.
     *
     * @param use gets the vote at most once, now or in a later step
     * @return the rejection, if the safety rules forbid the vote
     */
    Optional<Rejection> sign(SigningRequest.OfVote request, ValidatorIndex validator, Consumer<Vote> use) {
        VoteSubject subject = request.subject();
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
        // consensus.md, Signers: a remote signer may answer after the round was decided. The floor then protects that
        // round, so the vote is not journaled. It is still sent, as a heartbeat.
        if (vote.subject().round().isAfter(safetyRules.floor())
                && safetyRules.find(vote.subject()).isEmpty()) {
            journal.append(new SigningJournal.Entry.Signed(vote));
            safetyRules.record(vote);
        }
        return vote;
    }
}
