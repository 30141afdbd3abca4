package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.BuiltInQueries.SignedView;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.Request;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import java.util.List;
import java.util.Optional;

/** What a signed decision has in addition, in the results of RPC methods. The signatures themselves are in its receipt. */
public record SignedJson(
        @Doc("what is to be approved") RequestJson request,

        @Doc("the hash by which statements name the request")
        Hash requestHash,

        @Doc("whether electors that have not voted still may: while it is open and, once decided, until its deadline")
        boolean takesVotes,

        @Doc("all votes in ledger order, also late and withdrawn ones; the same on every page")
        @Values(max = Request.MAX_ELECTORS)
        List<BallotJson> ballots) {

    public static SignedJson of(SignedView signed) {
        return new SignedJson(
                RequestJson.of(signed.request()),
                signed.request().hash(),
                signed.takesVotes(),
                signed.ballots().stream().map(BallotJson::of).toList());
    }

    /** A signed vote. */
    public record BallotJson(
            @Doc("the instance that voted") String instanceId,
            @Doc("the value it voted for") String value,
            @Doc("its comment") Optional<String> comment,

            @Doc("the SSH fingerprint of the key that signed, or the address of a post-quantum key")
            String fingerprint,

            @Doc("the block that contains it") Height height,
            @Doc("that block's time") BlockTime timeMillis,

            @Doc("whether it came after the decision was decided; policies count it, but the tally does not")
            boolean late,

            @Doc("how it was withdrawn; policies never count a withdrawn vote")
            Optional<WithdrawalJson> withdrawal) {
        public static BallotJson of(SignedBallot ballot) {
            return new BallotJson(
                    ballot.voter(),
                    ballot.value(),
                    Optional.of(ballot.comment()).filter(text -> !text.isEmpty()),
                    ballot.signature().key().fingerprint(),
                    ballot.vote().height(),
                    ballot.time(),
                    ballot.late(),
                    ballot.withdrawal().map(WithdrawalJson::of));
        }
    }

    /** The withdrawal of a vote. */
    public record WithdrawalJson(
            @Doc("who withdrew it: the voter, an operator key of its member, or the revocation of its key as stolen")
            SignedBallot.Cause cause,

            @Doc("the time of the block that withdrew it") BlockTime timeMillis,
            @Doc("the reason that was given") Optional<String> comment,

            @Doc("whether the decision was still open, so that the vote left its tally")
            boolean whileOpen) {
        static WithdrawalJson of(SignedBallot.Withdrawal withdrawal) {
            return new WithdrawalJson(
                    withdrawal.cause(),
                    withdrawal.time(),
                    Optional.of(withdrawal.comment()).filter(text -> !text.isEmpty()),
                    withdrawal.whileOpen());
        }
    }
}
