package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.GraphLink;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** consensus.md, Forwarding: a transaction reaches every leader on any path, and those of a key travel oldest first. */
@Tag("simulation")
@Tag("full")
class TransactionPathsTest {
    private static final int ALICE = 0;
    private static final int BOB = 1;
    private static final int CHARLIE = 2;
    private static final int DAVE = 3;
    private static final int SENTRY = 4;
    private static final int GATEWAY = 5;

    /** Charlie is behind a sentry, and the full node that has the clients is attached only to alice. */
    private static final String ONE_SENTRY = "0-1 0-3 1-3 4-0 4-1 4-3 4-2 5-0";

    private static final String TWO_FULL_NODES_IN_A_ROW = "1-3 3-0 0-5 5-4 4-2";
    private static final String SEVERAL_PATHS = "0-1 0-3 1-3 4-0 4-1 4-3 4-2 5-0 5-1 5-4";

    private static final Duration LONG_ENOUGH = Duration.ofMinutes(1);

    private static Cluster start(String links) {
        Fault.Graph graph = new Fault.Graph(
                List.of(CHARLIE, ALICE),
                Stream.of(links.split(" "))
                        .map(link -> new GraphLink(link.charAt(0) - '0', link.charAt(2) - '0'))
                        .toList());
        Cluster cluster = new Cluster(new Scenario(
                        1,
                        Collections.nCopies(4, 1L),
                        List.of(),
                        Conditions.healthy(Delays.parse("1..10ms")),
                        List.of(graph, Fault.Processors.of(8)),
                        new ChainSettings(250, 2_000, 3_600_000),
                        new ClientLoad(false, 0),
                        0))
                .startAll();
        cluster.runUntil(LONG_ENOUGH, () -> cluster.lowestHeight() >= 2);
        return cluster;
    }

    private static Transaction setting(Cluster cluster, String value) {
        Clients clients = cluster.world.clients();
        Transaction write = clients.transaction(
                cluster.world.keys().steadyMember().operator(), Clients.put(clients.name("setting"), value));
        cluster.world.checker().submitted(write);
        return write;
    }

    private static TransactionId write(Cluster cluster, String value) {
        Transaction write = setting(cluster, value);
        cluster.world.clients().submit(write, cluster.node(GATEWAY));
        return write.id();
    }

    private static void awaitFinal(Cluster cluster, TransactionId write) {
        cluster.runUntil(LONG_ENOUGH, () -> cluster.isFinal(write));
    }

    private static List<Round> viewsGivenUp(Cluster cluster) {
        return Stream.of(ALICE, BOB, CHARLIE, DAVE)
                .flatMap(node -> cluster.votes(node).stream())
                .filter(vote -> vote.kind() == VoteKind.NULLIFY)
                .map(VoteSubject::round)
                .distinct()
                .toList();
    }

    /** The positions in {@code writes}, in the order in which the chain has executed them. */
    private static List<Integer> executionOrder(Cluster cluster, List<TransactionId> writes) {
        writes.forEach(write -> awaitFinal(cluster, write));
        return LongStream.rangeClosed(1, cluster.height(BOB))
                .mapToObj(Height::new)
                .flatMap(height -> cluster.node(BOB).store().block(height).orElseThrow().transactions().stream())
                .map(transaction -> writes.indexOf(transaction.id()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE_SENTRY, TWO_FULL_NODES_IN_A_ROW})
    void writesAtAFullNodeCostNoLeaderItsTurn(String links) {
        Cluster cluster = start(links);

        for (int i = 0; i < 24; i++) {
            awaitFinal(cluster, write(cluster, "value " + i));
        }

        assertThat(viewsGivenUp(cluster)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValidatorThatGivesTransactionsOnlyToSomeCostsNoLeaderItsTurn(boolean alsoToTheRelay) {
        Cluster cluster = start(ONE_SENTRY + " 3-2");

        for (int i = 0; i < 8; i++) {
            Transaction write = setting(cluster, "value " + i);
            Message message = new Message.TransactionsMessage(List.of(write));
            for (int node : alsoToTheRelay ? List.of(SENTRY, ALICE, BOB) : List.of(ALICE, BOB)) {
                cluster.node(node).receive(cluster.node(DAVE), message);
            }
            awaitFinal(cluster, write.id());
        }

        assertThat(viewsGivenUp(cluster)).isEmpty();
    }

    @Test
    void aWriteThatWasAcceptedWithoutAnyPeerExecutesBeforeTheNextOfItsKey() {
        Cluster cluster = start(ONE_SENTRY);
        cluster.stop(ALICE);
        TransactionId older = write(cluster, "old");
        cluster.runFor(Duration.ofMillis(500));

        cluster.start(ALICE).runFor(Duration.ofMillis(100));
        TransactionId newer = write(cluster, "new");

        assertThat(executionOrder(cluster, List.of(older, newer))).containsExactly(0, 1);
    }

    /** The backlog fills several messages, which the receivers' workers could otherwise admit side by side. */
    @ParameterizedTest
    @ValueSource(strings = {ONE_SENTRY, SEVERAL_PATHS})
    void aBacklogAndTheWritesThatFollowItExecuteInTheOrderOfTheirAcceptance(String links) {
        Cluster cluster = start(links);
        List<TransactionId> writes = new ArrayList<>();
        cluster.world.topology().restrictTo(GATEWAY, GATEWAY);

        for (int i = 0; i < 300; i++) {
            if (i == 210) {
                cluster.world.topology().endRestriction(GATEWAY);
            }
            writes.add(write(cluster, "value " + i));
            cluster.runFor(Duration.ofMillis(1));
        }

        assertThat(executionOrder(cluster, writes)).hasSize(300).isSorted();
    }
}
