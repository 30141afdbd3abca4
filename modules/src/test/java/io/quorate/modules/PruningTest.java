package io.quorate.modules;

import static io.quorate.modules.LedgerTestChain.ANNA;
import static io.quorate.modules.LedgerTestChain.BEN;
import static io.quorate.modules.Poll.TOPIC;
import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.modules.LedgerQueries.DecisionView;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.quorum.QuorumEvents;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.modules.quorum.QuorumOperation.PruneDecision;
import io.quorate.modules.quorum.QuorumOperation.RegisterInstance;
import io.quorate.modules.quorum.QuorumResult;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** ledger.md, Transactions: PruneDecision, by its opener, after the retention: drops the votes, keeps the result. */
class PruningTest {
    private static final LedgerTerms HOUR = new LedgerTerms(2_000, 1_000, 10, 1 << 20, Duration.ofHours(1), List.of());

    private static Poll decided() {
        Poll poll = new Poll(new LedgerTestChain(HOUR), "a", "b", "c");
        poll.open(rules(listed("a", "b", "c"), QuorumKind.PLURALITY));
        poll.then(100).vote("a=soup");
        poll.then(200).vote("b=stew");
        return poll;
    }

    @Test
    void pruningDropsTheVotesAndKeepsTheResult() {
        Poll poll = decided();
        DecisionView before = poll.view();

        assertThat(poll.then(3_800).chain.succeed(ANNA, new PruneDecision(TOPIC)))
                .isEqualTo(new QuorumResult.Pruned(TOPIC));

        DecisionView after = poll.view();
        assertThat(after.pruned()).isTrue();
        assertThat(after.status()).isEqualTo(Status.DECIDED);
        assertThat(after.result()).contains("soup");
        assertThat(after.voteCount()).isEqualTo(2);
        assertThat(after.rules()).isEqualTo(before.rules());
        assertThat(after.opening()).isEqualTo(before.opening());
        assertThat(after.closing()).isEqualTo(before.closing());
        assertThat(after.votes()).isEmpty();
        assertThat(after.tally()).isEmpty();
        assertThat(after.electors()).isEmpty();
        assertThat(poll.refusedVote("c", "stew")).isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(poll.refusedPrune()).isEqualTo(FailureCode.ALREADY_PRUNED);
        assertThat(poll.chain.events(QuorumEvents.DECISION_PRUNED)).hasSize(1);
    }

    @Test
    void pruningBeforeTheEndOfTheRetentionIsRefused() {
        Poll poll = decided();

        poll.then(3_799);
        assertThat(poll.refusedPrune()).isEqualTo(FailureCode.TOO_EARLY);
        poll.then(3_800).chain.succeed(ANNA, new PruneDecision(TOPIC));
    }

    @Test
    void pruningAnOpenDecisionIsRefused() {
        Poll poll = new Poll(new LedgerTestChain(HOUR), "a");
        poll.open(rules(listed("a"), QuorumKind.PLURALITY, poll.until(100)));

        assertThat(poll.refusedPrune()).isEqualTo(FailureCode.TOO_EARLY);
        poll.then(100).chain.block();
        poll.then(3_700).chain.succeed(ANNA, new PruneDecision(TOPIC));
        assertThat(poll.view().status()).isEqualTo(Status.EXPIRED);
    }

    @Test
    void onlyTheOpenerPrunes() {
        Poll poll = decided();

        poll.then(9_000);
        assertThat(poll.chain.fail(BEN, new PruneDecision(TOPIC))).isEqualTo(FailureCode.NOT_OWNER);
        assertThat(poll.chain.fail(ANNA, new PruneDecision("dinner"))).isEqualTo(FailureCode.NO_SUCH_DECISION);
    }

    @Test
    void pruningReleasesTheChargesOfAllSenders() {
        Poll poll = new Poll(new LedgerTestChain(HOUR), "a", "b", "c");
        long bens = poll.chain.queries().usage(BEN).bytes();
        int entries = poll.chain.size();
        poll.open(rules(listed("a", "b", "c"), QuorumKind.SUPERMAJORITY, poll.secret(100, 200)));
        poll.commit("a=soup b=soup c=stew");
        poll.then(100).reveal("a=soup b=soup");
        poll.then(200).chain.block();
        assertThat(poll.chain.queries().usage(BEN).bytes()).isEqualTo(bens + 3 * (64 + 1 + 32) + 2 * 4);

        poll.then(4_000).chain.succeed(ANNA, new PruneDecision(TOPIC));
        poll.chain.block();
        assertThat(poll.chain.queries().usage(BEN).bytes())
                .as("the result is Ben's")
                .isEqualTo(bens + "soup".length());
        assertThat(poll.chain.queries().usage(ANNA).bytes()).isEqualTo(128 + TOPIC.length());
        // When all transactions have expired, four entries are left: the decision, its number in the order of opening,
        // the usage of its opener, and the bounds of the pruning queue.
        poll.chain.nextAt(poll.chain.time().plus(Duration.ofHours(2)));
        poll.chain.block();
        poll.chain.block();
        assertThat(withoutTree(poll.chain)).isLessThanOrEqualTo(entries + 4);
    }

    private static int withoutTree(LedgerTestChain chain) {
        return (int) chain.entries().keySet().stream()
                .filter(key -> key.toBytes()[0] > 1)
                .count();
    }

    /** The call drops a part of a large decision, and upkeep the rest. Queries hide the remaining ones. */
    @Test
    void aBlockDropsABoundedNumberOfVotes() {
        LedgerTestChain chain = new LedgerTestChain(HOUR);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            ids.add("i" + i);
        }
        for (int from = 0; from < 1_000; from += 250) {
            chain.succeed(
                    BEN,
                    ids.subList(from, from + 250).stream()
                            .map(RegisterInstance::new)
                            .toArray(Operation[]::new));
        }
        long registered = chain.queries().usage(BEN).bytes();
        chain.succeed(ANNA, new OpenDecision("t", rules(new Electorate.Listed(ids), QuorumKind.PLURALITY)));
        for (int from = 0; from < 501; from += 167) {
            chain.succeed(
                    BEN,
                    ids.subList(from, from + 167).stream()
                            .map(id -> new CastVote(id, "t", "v", Optional.empty()))
                            .toArray(Operation[]::new));
        }
        chain.succeed(ANNA, new OpenDecision("u", DecisionRules.ofFirst(1)));
        chain.succeed(BEN, new CastVote("i0", "u", "v", Optional.empty()));
        chain.nextAt(chain.time().plus(Duration.ofHours(3)));
        chain.succeed(ANNA, new PruneDecision("t"), new PruneDecision("u"));

        assertThat(chain.decision("t").orElseThrow().votes()).isEmpty();
        int blocks = 0;
        int results = 2;
        while (chain.queries().usage(BEN).bytes() > registered + results) {
            int before = chain.size();
            chain.block();
            assertThat(before - chain.size()).isLessThan(3_000);
            blocks++;
        }
        assertThat(blocks).isOne();
        assertThat(chain.queries().usage(ANNA).bytes()).isEqualTo(2 * (128 + 1));
    }

    /**
     * The bytes of the result stay charged to the sender whose vote decided it. The bytes of all other values are
     * released.
     */
    @Test
    void onlyTheResultStaysChargedAfterPruning() {
        String large = "v".repeat(QuorumOperation.MAX_VOTE_BYTES);
        for (QuorumKind quorum : List.of(QuorumKind.PLURALITY, QuorumKind.SUPERMAJORITY)) {
            Poll poll = new Poll(new LedgerTestChain(HOUR), "a", "b", "c");
            long bens = poll.chain.queries().usage(BEN).bytes();
            poll.chain.succeed(LedgerTestChain.key("carl"), new RegisterInstance("d"));
            long carls = poll.chain.queries().usage(LedgerTestChain.key("carl")).bytes();
            poll.open(rules(listed("a", "b", "d"), quorum, poll.until(100)));
            poll.chain.succeed(LedgerTestChain.key("carl"), Poll.cast("d", large));
            poll.vote("a=x");
            poll.then(100).chain.block();
            poll.then(4_000).chain.succeed(ANNA, new PruneDecision(TOPIC));
            poll.chain.block();

            boolean decided = quorum == QuorumKind.PLURALITY;
            assertThat(poll.view().result()).isEqualTo(decided ? Optional.of(large) : Optional.empty());
            assertThat(poll.chain.queries().usage(BEN).bytes()).isEqualTo(bens);
            assertThat(poll.chain.queries().usage(LedgerTestChain.key("carl")).bytes())
                    .isEqualTo(carls + (decided ? large.length() : 0));
            assertThat(Optional.ofNullable(poll.chain.entries().get(LedgerQueries.decisionKey(TOPIC)))
                            .orElseThrow()
                            .length)
                    .isBetween(decided ? large.length() : 0, 300 + (decided ? large.length() : 0));
        }
    }

    private static final LedgerTerms AT_ONCE = new LedgerTerms(2_000, 1_000, 10, 1 << 24, Duration.ZERO, List.of());

    /** On a chain that only votes and prunes, the backlog of votes does not grow from block to block. */
    @Test
    void thePruningQueueKeepsUpWithVotes() {
        LedgerTestChain chain = new LedgerTestChain(AT_ONCE);
        chain.succeed(BEN, new RegisterInstance("a"));
        long registered = chain.queries().usage(BEN).bytes();
        int each = 3 * 250;
        int blocks = 6;
        for (int block = 0; block < blocks; block++) {
            List<Transaction> transactions = new ArrayList<>();
            for (int from = block * each; from < (block + 1) * each; from += 250) {
                List<Operation> votes = new ArrayList<>();
                List<Operation> prunings = new ArrayList<>();
                for (int topic = from; topic < from + 250; topic++) {
                    votes.add(new CastVote("a", "t" + (10_000 + topic), "v", Optional.of(1)));
                    prunings.add(new PruneDecision("t" + (10_000 + topic)));
                }
                transactions.add(chain.transaction(BEN, votes.toArray(Operation[]::new)));
                transactions.add(chain.transaction(BEN, prunings.toArray(Operation[]::new)));
            }
            chain.block(transactions.toArray(Transaction[]::new));
            long kept = (block + 1L) * each * (128 + 6 + 1);
            assertThat(chain.queries().usage(BEN).bytes() - registered - kept)
                    .as("at most what the votes of block %d take, and none before", block)
                    .isBetween(0L, each * (64L + 1));
        }
    }

    /** The same with long lists of electors, each of which a single operation creates. */
    @Test
    void thePruningQueueKeepsUpWithLists() {
        LedgerTestChain chain = new LedgerTestChain(AT_ONCE);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            ids.add("" + (char) ('A' + i / 40) + (char) ('0' + i % 40 % 10) + (char) ('a' + i % 40 / 10));
        }
        for (int from = 0; from < 1_000; from += 250) {
            chain.succeed(
                    BEN,
                    ids.subList(from, from + 250).stream()
                            .map(RegisterInstance::new)
                            .toArray(Operation[]::new));
        }
        int each = 5;
        for (int block = 0; block < 4; block++) {
            List<Transaction> transactions = new ArrayList<>();
            BallotRule soon = new BallotRule.Open(Optional.of(chain.time().plus(Duration.ofSeconds(2))));
            for (int i = 0; i < each; i++) {
                List<Operation> operations = new ArrayList<>();
                if (block > 0) {
                    operations.add(new PruneDecision("t" + ((block - 1) * each + i + 1_000)));
                }
                operations.add(new OpenDecision(
                        "t" + (block * each + i + 1_000),
                        rules(new Electorate.Listed(ids), QuorumKind.PLURALITY, soon)));
                transactions.add(chain.transaction(ANNA, operations.toArray(Operation[]::new)));
            }
            chain.block(transactions.toArray(Transaction[]::new))
                    .forEach(result -> assertThat(result).isInstanceOf(TransactionResult.Ok.class));
            long lists = Math.min(block + 1, 2);
            assertThat(chain.queries().usage(ANNA).bytes())
                    .as("at most the lists of this block and of the one before")
                    .isLessThanOrEqualTo((block + 1L) * each * (128 + 5) + lists * each * 1_000 * (48 + 8 + 3));
        }
    }
}
