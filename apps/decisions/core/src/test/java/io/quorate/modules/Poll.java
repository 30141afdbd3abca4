package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A test helper for one decision, "anna/lunch". An instance whose name has no slash is one of anna's. Each call
 * executes a block one second after the last.
 */
final class Poll {
    static final String TOPIC = "anna/lunch";

    final BuiltInTestChain chain;
    private final BlockTime start;

    Poll(BuiltInTestChain chain, String... instances) {
        this.chain = chain;
        chain.register(ids(instances));
        start = chain.time();
    }

    static Poll of(String... instances) {
        return new Poll(BuiltInTestChain.fresh(), instances);
    }

    static String id(String instance) {
        return Names.complete(Optional.of("anna"), instance);
    }

    static List<String> ids(String... instances) {
        return Stream.of(instances).map(Poll::id).toList();
    }

    /** The time this many seconds after the start of the poll. */
    BlockTime at(int seconds) {
        return start.plus(Duration.ofSeconds(seconds));
    }

    /** Sets the time of the next block, in seconds after the start of the poll. */
    Poll then(int seconds) {
        chain.nextAt(at(seconds));
        return this;
    }

    static Electorate listed(String... instances) {
        return new Electorate.Listed(ids(instances));
    }

    static DecisionRules rules(Electorate electorate, QuorumKind quorum) {
        return rules(electorate, quorum, BallotRule.withoutDeadline());
    }

    static DecisionRules rules(Electorate electorate, QuorumKind quorum, BallotRule ballot) {
        return new DecisionRules(electorate, quorum, Weighting.EQUAL, ballot);
    }

    BallotRule until(int seconds) {
        return new BallotRule.Open(Optional.of(at(seconds)));
    }

    BallotRule secret(int commits, int reveals) {
        return new BallotRule.Secret(at(commits), at(reveals));
    }

    Poll open(DecisionRules rules) {
        chain.succeed(ANNA, QuorumCalls.open(TOPIC, rules));
        return this;
    }

    FailureCode refusedOpen(DecisionRules rules) {
        return chain.fail(ANNA, QuorumCalls.open(TOPIC, rules));
    }

    /** Casts votes such as {@code a=soup b=stew} and returns the status after them. */
    Status vote(String votes) {
        Status status = Status.OPEN;
        for (String vote : votes.split(" ", -1)) {
            String[] parts = vote.split("=", -1);
            status = Status.valueOf(
                    chain.cast(cast(parts[0], parts[1])).getVoted().getStatus().name());
        }
        return status;
    }

    FailureCode refusedVote(String instance, String value) {
        return chain.refused(cast(instance, value));
    }

    static Operation cast(String instance, String value) {
        return QuorumCalls.vote(id(instance), TOPIC, value, Optional.empty());
    }

    /** The fixed nonce of an instance. */
    static Bytes nonce(String instance) {
        return Bytes.of(
                Sha256.hash(id(instance).getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    static Hash commitment(String instance, String value) {
        return Commitment.of(BuiltInTestChain.ID, TOPIC, id(instance), value, nonce(instance));
    }

    static Operation committing(String instance, String value) {
        return QuorumCalls.commit(id(instance), TOPIC, commitment(instance, value));
    }

    static Operation revealing(String instance, String value) {
        return QuorumCalls.reveal(id(instance), TOPIC, value, nonce(instance));
    }

    /** Makes commitments in one block and returns their total number. */
    int commit(String votes) {
        Operation[] operations = List.of(votes.split(" ", -1)).stream()
                .map(vote -> committing(vote.split("=", -1)[0], vote.split("=", -1)[1]))
                .toArray(Operation[]::new);
        return chain.cast(operations).getCommitted().getCommitCount();
    }

    FailureCode refusedCommit(String instance, String value) {
        return chain.refused(committing(instance, value));
    }

    /** Reveals votes in one block and returns the status after them. */
    Status reveal(String votes) {
        Operation[] operations = List.of(votes.split(" ", -1)).stream()
                .map(vote -> revealing(vote.split("=", -1)[0], vote.split("=", -1)[1]))
                .toArray(Operation[]::new);
        return Status.valueOf(chain.cast(operations).getVoted().getStatus().name());
    }

    FailureCode refusedReveal(String instance, String value) {
        return chain.refused(revealing(instance, value));
    }

    /** The code with which nodes withhold a transaction while the last finalized block has this time. */
    Optional<String> withheldAt(int seconds, Transaction transaction) {
        return chain.ledger()
                .checkAdmission(chain.state(), at(seconds), transaction)
                .map(Rejection::code);
    }

    FailureCode refusedPrune() {
        return chain.fail(ANNA, QuorumCalls.prune(TOPIC));
    }

    DecisionView view() {
        return chain.decision(TOPIC).orElseThrow();
    }

    /** The decision at a later time, if there are no blocks until then. */
    DecisionView viewAt(int seconds) {
        return chain.queries().decision(TOPIC, at(seconds)).orElseThrow();
    }
}
