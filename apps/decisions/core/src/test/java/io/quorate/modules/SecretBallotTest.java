package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.BEN;
import static io.quorate.modules.Poll.commitment;
import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.nonce;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.ballots.SealedBallot;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.decisions.queries.DecisionQueries.Tally;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ledger.md, Secret ballots: commits until second 100, reveals until second 200. */
class SecretBallotTest {
    private static final String[] FOUR = {"a", "b", "c", "d"};

    private static Poll poll(QuorumKind quorum, Electorate electorate) {
        Poll poll = Poll.of("a", "b", "c", "d", "e");
        return poll.open(rules(electorate, quorum, poll.secret(100, 200)));
    }

    private static Poll poll() {
        return poll(QuorumKind.PLURALITY, listed(FOUR));
    }

    @Test
    void votesAreCommittedFirstAndRevealedLater() {
        Poll poll = poll();
        assertThat(poll.view().status()).isEqualTo(Status.COMMITTING);
        assertThat(poll.commit("a=soup b=stew c=stew")).isEqualTo(3);
        assertThat(poll.view().voteCount()).isZero();
        assertThat(poll.view().votes()).isEmpty();
        assertThat(poll.view().tally()).isEmpty();
        assertThat(poll.viewAt(100).status()).isEqualTo(Status.REVEALING);

        assertThat(poll.then(100).reveal("c=stew a=soup")).isEqualTo(Status.REVEALING);
        assertThat(poll.view().voteCount()).isEqualTo(2);
        assertThat(poll.reveal("b=stew")).isEqualTo(Status.DECIDED);
        assertThat(poll.view().result()).contains("stew");
        assertThat(poll.view().tally()).containsExactly(new Tally("soup", 1), new Tally("stew", 2));
    }

    @Test
    void eachBallotIsKeptWithItsCommitmentAndItsReveal() {
        Poll poll = poll();
        Transaction commit = poll.chain.ofVoter(Poll.committing("a", "soup"));
        poll.chain.block(commit);
        poll.then(100);
        Transaction reveal = poll.chain.ofVoter(Poll.revealing("a", "soup"));
        poll.chain.block(reveal);

        DecisionView view = poll.view();
        assertThat(view.sealedBallots())
                .containsExactly(new SealedBallot(
                        "anna/a",
                        BuiltInTestChain.keyOf("anna/a"),
                        1,
                        commitment("a", "soup"),
                        poll.chain.height().plus(-1),
                        commit.id(),
                        Optional.of(new SealedBallot.Reveal("soup", poll.chain.height(), reveal.id()))));
        assertThat(view.votes())
                .containsExactly(new Ballot(
                        "anna/a", BuiltInTestChain.keyOf("anna/a"), "soup", 1, poll.chain.height(), reveal.id()));
    }

    // ---- deadlines

    @Test
    void commitsAreTakenUntilTheirDeadline() {
        Poll poll = poll();

        poll.then(99).commit("a=soup");
        poll.then(100);
        assertThat(poll.refusedCommit("b", "soup")).isEqualTo(FailureCode.TOO_LATE);
        poll.then(200);
        assertThat(poll.refusedCommit("b", "soup")).isEqualTo(FailureCode.DECISION_CLOSED);
    }

    @Test
    void revealsAreTakenBetweenTheTwoDeadlines() {
        Poll poll = poll();
        poll.commit("a=soup b=soup c=soup");

        poll.then(99);
        assertThat(poll.refusedReveal("a", "soup")).isEqualTo(FailureCode.TOO_EARLY);
        poll.then(100).reveal("a=soup");
        poll.then(199).reveal("b=soup");
        poll.then(200);
        assertThat(poll.refusedReveal("c", "soup")).isEqualTo(FailureCode.DECISION_CLOSED);
    }

    /** Nodes do not forward an early reveal. */
    @Test
    void aRevealIsWithheldUntilAFinalizedBlockReachesTheDeadlineOfCommits() {
        Poll poll = poll();
        Transaction reveal = poll.chain.ofVoter(Poll.committing("b", "soup"), Poll.revealing("a", "soup"));
        Transaction other = poll.chain.ofVoter(
                Poll.committing("a", "soup"), QuorumCalls.reveal("anna/a", "dinner", "soup", nonce("a")));

        assertThat(poll.withheldAt(99, reveal)).contains("TOO_EARLY");
        assertThat(poll.withheldAt(100, reveal)).isEmpty();
        assertThat(poll.withheldAt(200, reveal)).isEmpty();
        // A node that is behind may not know the decision yet.
        assertThat(poll.withheldAt(200, other)).contains("NO_SUCH_DECISION");
        assertThat(poll.withheldAt(0, poll.chain.ofVoter(Poll.committing("a", "soup"))))
                .isEmpty();
    }

    /** The operation is malformed and cannot be executed, but its bytes reveal the vote. */
    @Test
    void aMalformedRevealIsAlwaysWithheld() {
        Poll poll = poll();
        byte[] reveal = Poll.revealing("a", "soup").encode();
        Transaction transaction =
                poll.chain.transactionOf(BEN, poll.at(300), List.of(Arrays.copyOf(reveal, reveal.length + 1)));

        assertThat(poll.withheldAt(150, transaction)).contains("MALFORMED_OPERATION");
    }

    @Test
    void theNumberOfDecisionsThatATransactionRevealsIsLimited() {
        Poll poll = poll();
        Operation[] same = Collections.nCopies(100, Poll.revealing("a", "soup")).toArray(Operation[]::new);
        Operation[] many = IntStream.rangeClosed(0, 16)
                .mapToObj(number -> QuorumCalls.reveal("anna/a", "topic" + number, "soup", nonce("a")))
                .toArray(Operation[]::new);

        assertThat(poll.withheldAt(100, poll.chain.ofVoter(same))).isEmpty();
        assertThat(poll.withheldAt(100, poll.chain.ofVoter(many))).contains("TOO_MANY_REVEALS");
    }

    @Test
    void aRevealInAnOpenBallotIsNotWithheld() {
        Poll poll = Poll.of("a").open(rules(listed("a"), QuorumKind.PLURALITY));

        assertThat(poll.withheldAt(0, poll.chain.ofVoter(Poll.revealing("a", "soup"))))
                .isEmpty();
    }

    // ---- valid reveals

    @Test
    void aRevealWithoutACommitmentIsRefused() {
        Poll poll = poll();
        poll.commit("a=soup");

        poll.then(100);
        assertThat(poll.refusedReveal("b", "soup")).isEqualTo(FailureCode.NO_COMMITMENT);
        assertThat(poll.refusedReveal("e", "soup")).as("not on the list either").isEqualTo(FailureCode.NO_COMMITMENT);
    }

    @Test
    void anInvalidRevealMayBeCorrected() {
        Poll poll = poll();
        poll.commit("a=soup b=soup");

        poll.then(100);
        assertThat(poll.refusedReveal("a", "stew")).isEqualTo(FailureCode.INVALID_REVEAL);
        assertThat(poll.chain.refused(QuorumCalls.reveal("anna/a", Poll.TOPIC, "soup", nonce("b"))))
                .isEqualTo(FailureCode.INVALID_REVEAL);
        poll.reveal("a=soup");
        assertThat(poll.refusedReveal("a", "soup")).isEqualTo(FailureCode.ALREADY_VOTED);
        assertThat(poll.refusedReveal("a", "stew")).isEqualTo(FailureCode.ALREADY_VOTED);
    }

    @Test
    void aCopiedCommitmentCannotBeRevealed() {
        Poll poll = poll();
        poll.chain.cast(Poll.committing("a", "soup"));
        poll.chain.cast(QuorumCalls.commit("anna/b", Poll.TOPIC, commitment("a", "soup")));

        poll.then(100).reveal("a=soup");
        for (Bytes nonce : List.of(nonce("a"), nonce("b"))) {
            assertThat(poll.chain.refused(QuorumCalls.reveal("anna/b", Poll.TOPIC, "soup", nonce)))
                    .isEqualTo(FailureCode.INVALID_REVEAL);
        }
    }

    @Test
    void aCommitmentOfAnotherDecisionCannotBeRevealed() {
        Poll poll = poll();
        poll.chain.cast(QuorumCalls.commit(
                "anna/a", Poll.TOPIC, Commitment.of(BuiltInTestChain.ID, "dinner", "anna/a", "soup", nonce("a"))));

        poll.then(100);
        assertThat(poll.refusedReveal("a", "soup")).isEqualTo(FailureCode.INVALID_REVEAL);
    }

    // ---- electorates

    @Test
    void anInstanceCommitsOnlyOnce() {
        Poll poll = poll();
        poll.commit("a=soup");

        assertThat(poll.refusedCommit("a", "soup")).isEqualTo(FailureCode.ALREADY_VOTED);
        assertThat(poll.refusedCommit("a", "stew")).isEqualTo(FailureCode.ALREADY_VOTED);
    }

    @Test
    void onlyListedInstancesCommit() {
        assertThat(poll().refusedCommit("e", "soup")).isEqualTo(FailureCode.NOT_IN_ELECTORATE);
    }

    @Test
    void anOpenElectorateIsTheFirstInstancesToCommit() {
        Poll poll = poll(QuorumKind.PLURALITY, new Electorate.Open(3));
        assertThat(poll.commit("a=x b=y c=y")).isEqualTo(3);

        assertThat(poll.refusedCommit("d", "x")).isEqualTo(FailureCode.ELECTORATE_FULL);
        assertThat(poll.then(100).reveal("a=x b=y c=y")).isEqualTo(Status.DECIDED);
        assertThat(poll.view().result()).contains("y");
    }

    @Test
    void operationsForTheOtherKindOfBallotAreRefused() {
        assertThat(poll().refusedVote("a", "soup")).isEqualTo(FailureCode.RULES_MISMATCH);
        Poll open = Poll.of("a").open(rules(listed("a"), QuorumKind.PLURALITY));
        assertThat(open.refusedCommit("a", "soup")).isEqualTo(FailureCode.RULES_MISMATCH);
        assertThat(open.refusedReveal("a", "soup")).isEqualTo(FailureCode.RULES_MISMATCH);
        assertThat(Poll.of("a").refusedCommit("a", "soup"))
                .as("a commitment opens nothing")
                .isEqualTo(FailureCode.NO_SUCH_DECISION);
    }

    // ---- results

    /** Ties go to the value that reached its weight first in the order of commitments, not of reveals. */
    @ParameterizedTest(name = "revealed {0}: {1}")
    @CsvSource({"a=x b=y c=y d=x, y", "d=x c=y b=y a=x, y", "c=y a=x d=x b=y, y"})
    void tiesBreakByTheOrderOfCommitments(String reveals, String winner) {
        Poll poll = poll();
        poll.commit("a=x b=y c=y d=x");

        assertThat(poll.then(100).reveal(reveals)).isEqualTo(Status.DECIDED);
        assertThat(poll.view().result()).contains(winner);
    }

    @Test
    void votesAreTalliedAtTheDeadlineIfNotAllAreRevealed() {
        Poll poll = poll();
        poll.commit("a=x b=y c=y d=x");
        assertThat(poll.then(100).reveal("c=y b=y d=x"))
                .as("a majority, but one reveal is missing")
                .isEqualTo(Status.REVEALING);

        assertThat(poll.viewAt(199).result()).isEmpty();
        assertThat(poll.viewAt(200).status())
                .as("in a query, before a block records it")
                .isEqualTo(Status.DECIDED);
        assertThat(poll.viewAt(200).result()).contains("y");
        poll.then(200).chain.block();
        assertThat(poll.view().result()).contains("y");
        assertThat(poll.chain.events(QuorumEvents.DECISION_MADE)).hasSize(1);
        assertThat(poll.chain.queries().summary().decided()).isEqualTo(1);
    }

    @Test
    void onlyRevealedBallotsCount() {
        Poll poll = poll();
        poll.commit("a=x b=x c=y d=y");
        poll.then(100).reveal("c=y d=y");

        poll.then(200).chain.block();
        assertThat(poll.view().status()).as("two are no majority of four").isEqualTo(Status.EXPIRED);
        assertThat(poll.view().result()).isEmpty();
        assertThat(poll.view().votes()).hasSize(2);
        assertThat(poll.view().sealedBallots()).hasSize(4);
    }

    @Test
    void tooFewCommitmentsExpireWhenAllAreRevealed() {
        Poll poll = poll();
        poll.commit("a=x b=x");

        assertThat(poll.then(100).reveal("a=x b=x")).isEqualTo(Status.EXPIRED);
    }

    @Test
    void aDecisionWithoutCommitmentsExpiresAtTheLastDeadline() {
        Poll poll = poll();

        poll.then(150).chain.block();
        assertThat(poll.view().status()).isEqualTo(Status.REVEALING);
        poll.then(200).chain.block();
        assertThat(poll.view().status()).isEqualTo(Status.EXPIRED);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({"a=x b=x c=x d=y, DECIDED", "a=x b=x c=y d=y, NO_CONSENSUS", "a=x b=x, NO_CONSENSUS"})
    void aSupermajorityIsOfTheWholeElectorate(String votes, Status status) {
        Poll poll = poll(QuorumKind.SUPERMAJORITY, listed(FOUR));
        poll.commit(votes);

        assertThat(poll.then(100).reveal(votes)).isEqualTo(status);
    }

    /**
     * The status depends on whether the leading value could have reached the supermajority with all missing votes, as
     * in an open ballot.
     */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({"a=x b=x, EXPIRED", "a=x b=y c=y, EXPIRED", "a=x b=y, EXPIRED", "a=x b=y c=z, NO_CONSENSUS"})
    void anUndecidedSupermajorityExpiresOrHasNoConsensus(String reveals, Status status) {
        Poll poll = poll(QuorumKind.SUPERMAJORITY, listed(FOUR));
        poll.commit(reveals + " d=x");
        assertThat(poll.then(100).reveal(reveals)).isEqualTo(Status.REVEALING);

        assertThat(poll.viewAt(200).status()).isEqualTo(status);
        poll.then(200).chain.block();
        assertThat(poll.view().status()).isEqualTo(status);
        assertThat(poll.view().closing().orElseThrow().status()).isEqualTo(status);
    }

    @Test
    void aSupermajorityIsNotTalliedBeforeAllAreRevealed() {
        Poll poll = poll(QuorumKind.SUPERMAJORITY, listed(FOUR));
        poll.commit("a=x b=x c=x d=y");

        assertThat(poll.then(100).reveal("a=x b=x c=x")).isEqualTo(Status.REVEALING);
        assertThat(poll.reveal("d=y")).isEqualTo(Status.DECIDED);
    }

    @Test
    void commitmentsAndRevealsEmitEvents() {
        Poll poll = poll();
        poll.commit("a=x b=x c=x");
        poll.then(100).reveal("b=x a=x c=x");

        assertThat(poll.chain.events(QuorumEvents.BALLOT_COMMITTED))
                .extracting(event -> event.fields().get("instanceId"))
                .containsExactly("anna/a", "anna/b", "anna/c");
        assertThat(poll.chain.events(QuorumEvents.VOTE_CAST))
                .extracting(event ->
                        event.fields().get("instanceId") + event.fields().get("voteCount"))
                .containsExactly("anna/b1", "anna/a2", "anna/c3");
    }

    @Test
    void commitmentsAndRevealsAreChargedToTheirMember() {
        Poll poll = poll();
        long before = poll.chain.queries().usage("anna").bytes();
        poll.commit("a=soup");
        assertThat(poll.chain.queries().usage("anna").bytes()).isEqualTo(before + 64 + "anna/a".length() + 32);

        poll.then(100).reveal("a=soup");
        assertThat(poll.chain.queries().usage("anna").bytes()).isEqualTo(before + 64 + "anna/a".length() + 32 + 4);
    }

    @Test
    void theDeadlineOfCommitsDoesNotCloseTheDecision() {
        Poll poll = poll();
        BlockTime commits = poll.at(100);

        assertThat(poll.chain
                        .queries()
                        .decision(Poll.TOPIC, commits)
                        .orElseThrow()
                        .closing())
                .isEmpty();
        poll.then(100).chain.block();
        assertThat(poll.chain.events(QuorumEvents.DECISION_CLOSED)).isEmpty();
    }
}
