package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static io.quorate.modules.Poll.TOPIC;
import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableKeys;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** ledger.md, Transactions: PruneDecision, by its opener, after the retention: drops the votes, keeps the result. */
class PruningTest {
    private static final BuiltInSettings HOUR = new BuiltInSettings(1_000, 10, 1 << 20, Duration.ofHours(1), List.of());

    private static Poll decided() {
        Poll poll = new Poll(new BuiltInTestChain(HOUR), "a", "b", "c");
        poll.open(rules(listed("a", "b", "c"), QuorumKind.PLURALITY));
        poll.then(100).vote("a=soup");
        poll.then(200).vote("b=stew");
        return poll;
    }

    @Test
    void pruningDropsTheVotesAndKeepsTheResult() {
        Poll poll = decided();
        DecisionView before = poll.view();

        assertThat(poll.then(3_800).chain.succeed(ANNA, QuorumCalls.prune(TOPIC)))
                .isEqualTo(QuorumProto.Result.newBuilder().setPruned(TOPIC).build());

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
        poll.then(3_800).chain.succeed(ANNA, QuorumCalls.prune(TOPIC));
    }

    @Test
    void pruningAnOpenDecisionIsRefused() {
        Poll poll = new Poll(new BuiltInTestChain(HOUR), "a");
        poll.open(rules(listed("a"), QuorumKind.PLURALITY, poll.until(100)));

        assertThat(poll.refusedPrune()).isEqualTo(FailureCode.TOO_EARLY);
        poll.then(100).chain.block();
        poll.then(3_700).chain.succeed(ANNA, QuorumCalls.prune(TOPIC));
        assertThat(poll.view().status()).isEqualTo(Status.EXPIRED);
    }

    @Test
    void onlyTheOpenersMemberPrunes() {
        Poll poll = decided();

        poll.then(9_000);
        assertThat(poll.chain.fail(BEN, QuorumCalls.prune(TOPIC))).isEqualTo(FailureCode.NOT_OWNER);
        assertThat(poll.chain.fail(ANNA, QuorumCalls.prune("anna/dinner"))).isEqualTo(FailureCode.NO_SUCH_DECISION);
    }

    @Test
    void pruningReleasesTheChargesOfAllMembers() {
        Poll poll = new Poll(new BuiltInTestChain(HOUR), "ben/a", "ben/b", "ben/c");
        long bens = poll.chain.queries().usage("ben").bytes();

        poll.open(rules(listed("ben/a", "ben/b", "ben/c"), QuorumKind.SUPERMAJORITY, poll.secret(100, 200)));
        poll.commit("ben/a=soup ben/b=soup ben/c=stew");
        poll.then(100).reveal("ben/a=soup ben/b=soup");
        poll.then(200).chain.block();
        assertThat(poll.chain.queries().usage("ben").bytes())
                .isEqualTo(bens + 3 * (64 + "ben/a".length() + 32) + 2 * 4);

        poll.then(4_000).chain.succeed(ANNA, QuorumCalls.prune(TOPIC));
        poll.chain.block();
        assertThat(poll.chain.queries().usage("ben").bytes())
                .as("the result is Ben's")
                .isEqualTo(bens + "soup".length());
        assertThat(poll.chain.queries().usage("anna").bytes()).isEqualTo(128 + TOPIC.length());
        assertThat(poll.chain.entries().keySet().stream()
                        .filter(StateKey::isProven)
                        .flatMap(key -> TableKeys.path(key).stream())
                        .filter(path -> path.startsWith("quorum/")))
                .containsExactlyInAnyOrder(
                        "quorum/decisions/" + TOPIC,
                        "quorum/topics/0",
                        "quorum/totals/",
                        "quorum/usage/anna",
                        "quorum/usage/ben");
    }

    /** The call drops a part of a large decision, and upkeep the rest. Queries hide the remaining ones. */
    @Test
    void aBlockDropsABoundedNumberOfVotes() {
        BuiltInTestChain chain = new BuiltInTestChain(HOUR);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            ids.add("ben/i" + i);
        }
        chain.register(ids);
        long registered = chain.queries().usage("ben").bytes();
        chain.succeed(ANNA, QuorumCalls.open("anna/t", rules(new Electorate.Listed(ids), QuorumKind.PLURALITY)));
        for (int from = 0; from < 501; from += 167) {
            chain.cast(ids.subList(from, from + 167).stream()
                    .map(id -> QuorumCalls.vote(id, "anna/t", "v", Optional.empty()))
                    .toArray(Operation[]::new));
        }
        chain.succeed(ANNA, QuorumCalls.open("anna/u", rules(listed("ben/i0"), QuorumKind.PLURALITY)));
        chain.cast(QuorumCalls.vote("ben/i0", "anna/u", "v", Optional.empty()));
        chain.nextAt(chain.time().plus(Duration.ofHours(3)));
        chain.succeed(ANNA, QuorumCalls.prune("anna/t"), QuorumCalls.prune("anna/u"));

        assertThat(chain.decision("anna/t").orElseThrow().votes()).isEmpty();
        int blocks = 0;
        int results = 2;
        while (chain.queries().usage("ben").bytes() > registered + results) {
            int before = chain.entryCount();
            chain.block();
            assertThat(before - chain.entryCount()).isLessThan(3_000);
            blocks++;
        }
        assertThat(blocks).isOne();
        assertThat(chain.queries().usage("anna").bytes()).isEqualTo(2 * (128 + "anna/t".length()));
    }

    /**
     * The bytes of the result stay charged to the sender whose vote decided it. The bytes of all other values are
     * released.
     */
    @Test
    void onlyTheResultStaysChargedAfterPruning() {
        String large = "v".repeat(QuorumCalls.MAX_VOTE_BYTES);
        for (QuorumKind quorum : List.of(QuorumKind.PLURALITY, QuorumKind.SUPERMAJORITY)) {
            Poll poll = new Poll(new BuiltInTestChain(HOUR), "ben/a", "ben/b", "ben/c");
            long bens = poll.chain.queries().usage("ben").bytes();
            poll.chain.register("bob/d");
            long bobs = poll.chain.queries().usage("bob").bytes();
            poll.open(rules(listed("ben/a", "ben/b", "bob/d"), quorum, poll.until(100)));
            poll.chain.cast(Poll.cast("bob/d", large));
            poll.vote("ben/a=x");
            poll.then(100).chain.block();
            poll.then(4_000).chain.succeed(ANNA, QuorumCalls.prune(TOPIC));
            poll.chain.block();

            boolean decided = quorum == QuorumKind.PLURALITY;
            assertThat(poll.view().result()).isEqualTo(decided ? Optional.of(large) : Optional.empty());
            assertThat(poll.chain.queries().usage("ben").bytes()).isEqualTo(bens);
            assertThat(poll.chain.queries().usage("bob").bytes()).isEqualTo(bobs + (decided ? large.length() : 0));
            assertThat(Optional.ofNullable(poll.chain.entries().get(DecisionQueries.decisionKey(TOPIC)))
                            .orElseThrow()
                            .length)
                    .isBetween(decided ? large.length() : 0, 300 + (decided ? large.length() : 0));
        }
    }

    private static final BuiltInSettings AT_ONCE = new BuiltInSettings(1_000, 10, 1 << 24, Duration.ZERO, List.of());

    /** On a chain that only votes and prunes, the backlog of votes does not grow from block to block. */
    @Test
    void thePruningQueueKeepsUpWithVotes() {
        BuiltInTestChain chain = new BuiltInTestChain(AT_ONCE);
        chain.register("anna/a");
        long registered = chain.queries().usage("anna").bytes();
        int each = 3 * 250;
        int blocks = 6;
        for (int block = 0; block < blocks; block++) {
            List<Transaction> transactions = new ArrayList<>();
            for (int from = block * each; from < (block + 1) * each; from += 250) {
                List<Operation> votes = new ArrayList<>();
                List<Operation> prunings = new ArrayList<>();
                for (int topic = from; topic < from + 250; topic++) {
                    votes.add(QuorumCalls.vote("anna/a", "anna/t" + (10_000 + topic), "v", Optional.of(1)));
                    prunings.add(QuorumCalls.prune("anna/t" + (10_000 + topic)));
                }
                transactions.add(chain.ofVoter(votes.toArray(Operation[]::new)));
                transactions.add(chain.transaction(ANNA, prunings.toArray(Operation[]::new)));
            }
            chain.block(transactions.toArray(Transaction[]::new));
            long kept = (block + 1L) * each * (128 + 11 + 1);
            assertThat(chain.queries().usage("anna").bytes() - registered - kept)
                    .as("at most what the votes of block %d take, and none before", block)
                    .isBetween(0L, each * (64L + 6));
        }
    }

    /** The same with long lists of electors, each of which a single operation creates. */
    @Test
    void thePruningQueueKeepsUpWithLists() {
        BuiltInTestChain chain = new BuiltInTestChain(AT_ONCE);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            ids.add("ben/" + (char) ('A' + i / 40) + (char) ('0' + i % 40 % 10) + (char) ('a' + i % 40 / 10));
        }
        chain.register(ids);
        int each = 5;
        for (int block = 0; block < 4; block++) {
            List<Transaction> transactions = new ArrayList<>();
            BallotRule soon = new BallotRule.Open(Optional.of(chain.time().plus(Duration.ofSeconds(2))));
            for (int i = 0; i < each; i++) {
                List<Operation> operations = new ArrayList<>();
                if (block > 0) {
                    operations.add(QuorumCalls.prune("anna/t" + ((block - 1) * each + i + 1_000)));
                }
                operations.add(QuorumCalls.open(
                        "anna/t" + (block * each + i + 1_000),
                        rules(new Electorate.Listed(ids), QuorumKind.PLURALITY, soon)));
                transactions.add(chain.transaction(ANNA, operations.toArray(Operation[]::new)));
            }
            chain.block(transactions.toArray(Transaction[]::new))
                    .forEach(result -> assertThat(result).isInstanceOf(TransactionResult.Ok.class));
            long lists = Math.min(block + 1, 2);
            assertThat(chain.queries().usage("anna").bytes())
                    .as("at most the lists of this block and of the one before")
                    .isLessThanOrEqualTo((block + 1L) * each * (128 + 10) + lists * each * 1_000 * (48 + 8 + 7));
        }
    }
}
