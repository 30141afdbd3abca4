package io.quorate.apps.decisions.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.SealedBallot;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Opening;
import io.quorate.modules.decisions.Rules;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionSummary;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A decision in the results of RPC methods, with one page of its votes. */
public record DecisionJson(
        Opened opened,
        DecisionPage page,

        @Doc("weight of each value, in the order of their first votes; the same on every page")
        Optional<List<TallyJson>> tally,

        @Doc("number of values with votes") Optional<Integer> tallyCount,
        Ended ended) {
    /** Maximum number of votes, commitments or electors in one response. */
    public static final int PAGE = 100;

    /** Converts a decision with one page of its votes. */
    public static DecisionJson of(DecisionView decision, long offset, int limit) {
        return new DecisionJson(
                Opened.of(
                        decision.topic(),
                        decision.status(),
                        decision.rules(),
                        decision.opening(),
                        decision.voteCount()),
                DecisionPage.of(decision, offset, limit),
                Optional.of(DecisionPage.tally(decision)),
                Optional.of(decision.tally().size()),
                Ended.of(decision.result(), decision.closing(), decision.pruned()));
    }

    /** Converts a decision with all its votes. The result may exceed a page, so it is no answer to a call. */
    public static DecisionJson whole(DecisionView decision) {
        DecisionJson first = of(decision, 0, PAGE);
        DecisionPage all = first.page;
        while (all.nextOffset().isPresent()) {
            all = all.followedBy(DecisionPage.of(decision, all.nextOffset().orElseThrow(), PAGE));
        }
        return new DecisionJson(first.opened, all, first.tally, first.tallyCount, first.ended);
    }

    /** The first members of a decision. */
    public record Opened(
            @Doc("the decision's topic") String topic,

            @Doc("current status, taking passed deadlines into account")
            Decision.Status status,

            @Doc("the rules, fixed when the decision was opened")
            RulesJson rules,

            @Doc("the same as in rules") int totalInstances,
            @Doc("the same as required in rules") long quorum,
            @Doc("the key that opened it") PublicKey opener,

            @Doc("the member that opened it") String openerMember,

            @Doc("the block that opened it") Height openedHeight,
            @Doc("that block's time") BlockTime openedTimeMillis,
            @Doc("the transaction that opened it") TransactionId openedTxId,
            @Doc("votes that count: cast, or revealed") int voteCount) {
        public static Opened of(String topic, Decision.Status status, Rules rules, Opening opening, int voteCount) {
            return new Opened(
                    topic,
                    status,
                    RulesJson.of(rules),
                    rules.totalInstances(),
                    rules.required(),
                    opening.opener(),
                    opening.member(),
                    opening.height(),
                    opening.time(),
                    opening.transaction(),
                    voteCount);
        }
    }

    /** The last members of a decision. */
    public record Ended(
            @Doc("the value that was decided") Optional<String> result,
            @Doc("the block that decided") Optional<Height> decidedHeight,
            @Doc("the block that closed it, decided or not") Optional<Height> closedHeight,
            @Doc("that block's time") Optional<BlockTime> closedTimeMillis,
            @Doc("whether its votes have been removed") boolean pruned) {
        public static Ended of(Optional<String> result, Optional<Decision.Closing> closing, boolean pruned) {
            return new Ended(
                    result,
                    decidedAt(closing),
                    closing.map(Decision.Closing::height),
                    closing.map(Decision.Closing::time),
                    pruned);
        }
    }

    private static Optional<Height> decidedAt(Optional<Decision.Closing> closing) {
        return closing.filter(how -> how.status() == Decision.Status.DECIDED).map(Decision.Closing::height);
    }

    /** The rules of a decision. */
    public record RulesJson(
            @Doc("open to the first instances that vote, or a fixed list") @Values(oneOf = {"open", "listed"})
            String electorate,

            @Doc("size of the electorate") int totalInstances,
            @Doc("total weight of the electorate") long totalWeight,

            @Doc("the quorum rule") @Values(oneOf = {"plurality", "majority", "supermajority", "groups"})
            String quorum,

            @Doc(
                    "for a plurality, the number of votes with weight; for a majority or supermajority, the weight behind one value; for"
                            + " groups, the number of groups that count for one value")
            long required,

            @Doc("number of groups, if there are any") Optional<Integer> groups,

            @Doc("votes for a value that make a group count")
            Optional<Integer> perGroup,

            @Doc("how votes are weighted") @Values(oneOf = {"equal", "stake", "effective"})
            String weighting,

            @Doc("whether votes are committed first") @Values(oneOf = {"open", "secret"})
            String ballot,

            @Doc("block time of the end of voting") Optional<BlockTime> deadlineMillis,

            @Doc("block time at which commits end and reveals begin")
            Optional<BlockTime> commitDeadlineMillis,

            @Doc("block time of the end of reveals") Optional<BlockTime> revealDeadlineMillis) {
        public static RulesJson of(Rules rules) {
            Optional<BallotRule.Secret> secret = Optional.of(rules.ballot())
                    .filter(BallotRule.Secret.class::isInstance)
                    .map(BallotRule.Secret.class::cast);
            return new RulesJson(
                    rules.isListed() ? "listed" : "open",
                    rules.totalInstances(),
                    rules.electors().weight(),
                    word(rules.quorum()),
                    rules.required(),
                    rules.electors().groups().map(Rules.Groups::count),
                    rules.electors().groups().map(Rules.Groups::perGroup),
                    word(rules.weighting()),
                    secret.isPresent() ? "secret" : "open",
                    secret.isPresent() ? Optional.empty() : rules.ballot().end(),
                    secret.map(BallotRule.Secret::commits),
                    secret.map(BallotRule.Secret::reveals));
        }

        private static String word(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT);
        }
    }

    /** A vote that counts. */
    public record VoteJson(
            @Doc("the instance that voted") String instanceId,

            @Doc("the key that cast the vote, or committed to it")
            PublicKey key,

            @Doc("the value it voted for") String value,
            @Doc("weight of the vote") long weight,
            @Doc("the block that counted it") Height height,
            @Doc("the transaction that cast or revealed it") TransactionId txId) {
        public static VoteJson of(Ballot vote) {
            return new VoteJson(
                    vote.instance(), vote.key(), vote.value(), vote.weight(), vote.height(), vote.transaction());
        }
    }

    /** A commitment of a secret ballot. */
    public record CommitJson(
            @Doc("the instance that committed") String instanceId,
            @Doc("the key that committed") PublicKey key,
            @Doc("weight of its vote") long weight,
            @Doc("its commitment") Hash commitment,
            @Doc("the block that contains it") Height height,
            @Doc("the transaction that contains it") TransactionId txId,
            @Doc("whether the vote has been revealed") boolean revealed) {
        public static CommitJson of(SealedBallot ballot) {
            return new CommitJson(
                    ballot.instance(),
                    ballot.key(),
                    ballot.weight(),
                    ballot.commitment(),
                    ballot.height(),
                    ballot.transaction(),
                    ballot.reveal().isPresent());
        }
    }

    /** A member of a listed electorate. */
    public record ElectorJson(
            @Doc("an instance that may vote") String instanceId,
            @Doc("weight of its vote") long weight,

            @Doc("number of its group, from 1, if there are groups")
            Optional<Integer> group) {
        public static ElectorJson of(Elector elector) {
            Optional<Integer> group = Optional.of(elector.group()).filter(number -> number > 0);
            return new ElectorJson(elector.instance(), elector.weight(), group);
        }
    }

    /** The weight of a value. */
    public record TallyJson(
            @Doc("a value") String value,
            @Doc("total weight of the votes for it") long weight) {}

    /** A decision in a list. */
    public record Line(
            @Doc("the decision's topic") String topic,
            @Doc("current status") Decision.Status status,
            @Doc("size of the electorate") int totalInstances,
            @Doc("votes that count") int voteCount,
            @Doc("the block that opened it") Height openedHeight,
            @Doc("the value that was decided") Optional<String> result,
            @Doc("the block that decided") Optional<Height> decidedHeight) {
        public static Line of(DecisionSummary decision) {
            return new Line(
                    decision.topic(),
                    decision.status(),
                    decision.rules().totalInstances(),
                    decision.voteCount(),
                    decision.opening().height(),
                    decision.result(),
                    decidedAt(decision.closing()));
        }
    }
}
