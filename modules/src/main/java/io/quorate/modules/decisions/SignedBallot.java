package io.quorate.modules.decisions;

import io.quorate.chain.module.InstanceKey;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.util.Optional;

/**
 * A vote in a signed decision, whether or not it is in the tally (approvals.md, Votes). The chain has verified its
 * signature. A verifier of a receipt must do so again, since a malicious quorum can put anything here.
 *
 * @param vote the instance, the address of its key, the value, and where it was recorded
 * @param comment the empty string if there is none
 * @param time the time of its block
 * @param chain the chain that its statement names; after a restart, that is an earlier one
 * @param late whether it came after the decision was decided
 */
public record SignedBallot(
        Ballot vote,
        VoteSignature signature,
        String comment,
        BlockTime time,
        ChainId chain,
        boolean late,
        Optional<Withdrawal> withdrawal) {

    /** Who withdrew a vote. */
    public enum Cause {
        /** The voter signed a withdrawal. */
        VOTER,
        /** An operator key of the voter's member withdrew it. */
        OPERATOR,
        /** The key that signed it was revoked as stolen. */
        STOLEN_KEY
    }

    /**
     * How a vote was withdrawn.
     *
     * @param time the time of the block that withdrew it
     * @param comment the empty string if there is none
     * @param whileOpen whether the decision was still open, so that the vote left its tally
     */
    public record Withdrawal(Cause cause, BlockTime time, String comment, boolean whileOpen) {
        QuorumProto.Ballot.Withdrawal toProto() {
            return QuorumProto.Ballot.Withdrawal.newBuilder()
                    .setCause(QuorumProto.Ballot.Withdrawal.Cause.valueOf(cause.name()))
                    .setTime(time.millis())
                    .setComment(comment)
                    .setWhileOpen(whileOpen)
                    .build();
        }

        static Withdrawal of(QuorumProto.Ballot.Withdrawal stored) {
            return new Withdrawal(
                    Cause.valueOf(stored.getCause().name()),
                    new BlockTime(stored.getTime()),
                    VoteStatement.requireComment(stored.getComment()),
                    stored.getWhileOpen());
        }
    }

    public String voter() {
        return vote.instance();
    }

    public String value() {
        return vote.value();
    }

    /** Whether the decision's own tally counts it. Policies count differently: they take late votes, and no withdrawn ones. */
    public boolean isInTally() {
        return !late && withdrawal.filter(Withdrawal::whileOpen).isEmpty();
    }

    /** The statement that {@link #signature} claims to sign. */
    public VoteStatement statement(String topic, Request request) {
        return VoteStatement.vote(chain, topic, request, voter(), value(), comment);
    }

    /**
     * Reads a stored ballot as of a block time. A revocation as stolen changes only the record of the key, however many
     * votes that key has signed, so the ballot is read together with that record.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static SignedBallot of(StateReader state, Decision decision, QuorumProto.Ballot stored, BlockTime now) {
        QuorumProto.Ballot.Signed signed = stored.getSigned();
        Ballot vote = Ballot.of(stored).orElseThrow(() -> new IllegalArgumentException("a signed ballot has no vote"));
        Names.requireFull("a voter", vote.instance());
        VoteStatement.requireValue(vote.value());
        VoteSignature signature = VoteSignature.of(signed.getSignature());
        Optional<Withdrawal> withdrawal = signed.hasWithdrawal()
                ? Optional.of(Withdrawal.of(signed.getWithdrawal()))
                : InstanceKey.find(state, vote.key())
                        .flatMap(InstanceKey::stolen)
                        .map(time -> new Withdrawal(Cause.STOLEN_KEY, time, "", wasOpen(decision, time, now)));
        return new SignedBallot(
                vote,
                signature,
                VoteStatement.requireComment(signed.getComment()),
                new BlockTime(signed.getTime()),
                new ChainId(Hash.of(signed.getChain().toByteArray())),
                signed.getLate(),
                withdrawal);
    }

    private static boolean wasOpen(Decision decision, BlockTime then, BlockTime now) {
        return decision.closedFrom(now).map(closed -> closed.isAfter(then)).orElse(true);
    }
}
