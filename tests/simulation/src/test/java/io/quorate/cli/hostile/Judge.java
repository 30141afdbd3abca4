package io.quorate.cli.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** Checks by counts, never by time, that the honest nodes of a cluster withstand an attacker. */
final class Judge {
    /** The metrics of all nodes cost more than a block does. Bans are counted, so a later scrape still finds each. */
    private static final int POLLS_PER_SCRAPE = 100;

    private final InProcessCluster cluster;
    private final String attacker;
    private final Map<ClusterNode, QuorateClient> clients = new LinkedHashMap<>();
    private long writes;
    private long polls;

    /** @param attacker the name of the hostile member; all members whose nodes run are honest */
    Judge(InProcessCluster cluster, String attacker) {
        this.cluster = cluster;
        this.attacker = attacker;
        cluster.nodes().forEach(node -> clients.put(node, QuorateClient.at(node.rpcUrl())));
    }

    /** Waits for a condition, and fails soon if an honest node bans another meanwhile. */
    void await(String what, BooleanSupplier condition) throws InterruptedException {
        cluster.await(what, () -> {
            if (++polls % POLLS_PER_SCRAPE == 0) {
                assertNobodyIsBanned();
            }
            return condition.getAsBoolean();
        });
    }

    /** Waits until the nodes have read at least one whole item of each flood, so that no attack passes unnoticed. */
    void awaitFirstItemsRead(List<Flood> floods) throws InterruptedException {
        for (Flood flood : floods) {
            awaitRead(flood, Flood.Sent::firstItemBytes);
        }
    }

    /** Waits until a node has read a number of bytes of a flood's connection, or has ended it. */
    void awaitRead(Flood flood, ToLongFunction<Flood.Sent> bytes) throws InterruptedException {
        ClusterNode victim = cluster.nodes().stream()
                .filter(node -> node.address().equals(flood.node()))
                .findFirst()
                .orElseThrow();
        Predicate<Flood.Sent> isRead = sent -> victim.node().peers().stream()
                .anyMatch(peer -> peer.id().equals(sent.peer()) && peer.bytesIn() >= bytes.applyAsLong(sent));
        try {
            await(
                    victim.name() + " has read an attack",
                    () -> flood.sent().filter(isRead).isPresent() || flood.wasAnswered());
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nwhile waiting for " + flood, e);
        }
    }

    /** Writes once through each honest node, without a retry, and waits until all of these writes are final. */
    void assertWritesBecomeFinal() throws InterruptedException {
        String key = "key" + writes++;
        List<CompletableFuture<FinalTransaction>> pending =
                cluster.nodes().stream().map(node -> node.write(key, "value")).toList();
        await("the honest writes are final", () -> pending.stream().allMatch(CompletableFuture::isDone));
        for (CompletableFuture<FinalTransaction> write : pending) {
            cluster.succeed(write);
        }
    }

    /** Every peer here is a member's node, the attacker's too, so no node may ban any by itself. */
    void assertNobodyIsBanned() {
        for (ClusterNode node : cluster.nodes()) {
            assertThat(node.metric("peer_bans_total").orElseThrow())
                    .as("the peers that %s has banned for faults", node.name())
                    .isZero();
        }
    }

    /** Nodes report faults for a minute, so this must be called at least that often. */
    void assertNoHonestNodeIsPenalized() throws IOException, InterruptedException, RpcErrorException {
        assertNobodyIsBanned();
        for (Map.Entry<ClusterNode, QuorateClient> node : clients.entrySet()) {
            Health health = node.getValue().call("consensus.health", Json.object(), Health.class);
            assertThat(health.offenders())
                    .as("the members that %s blames", node.getKey().name())
                    .allMatch(offender -> offender.member().equals(attacker));
        }
    }

    /** A proposal may wait for the one bulk step that has begun when it arrives, and for no other. */
    void assertVotesWaitedForOneBulkStepAtMost() {
        for (ClusterNode node : cluster.nodes()) {
            assertThat(node.metric("replica_bulk_before_vote_max").orElseThrow())
                    .as("the most bulk inputs that %s processed between a proposal and its vote", node.name())
                    .isLessThanOrEqualTo(Inbox.BULK_PER_STEP);
        }
    }

    /** Waits until {@code quorate diagnose} names the attacker as throttled or faulty. */
    void assertDiagnoseNamesTheAttacker(ClusterNode node) throws InterruptedException {
        Pattern blame = Pattern.compile("(?m)^warning +(throttled|faulty) +" + Pattern.quote(attacker) + " ");
        await(
                "diagnose on " + node.name() + " names " + attacker,
                () -> blame.matcher(CommandResult.of("diagnose", "--rpc", node.rpcUrl())
                                .out())
                        .find());
    }

    /** The length of the transactions of these keys and of their results, in all blocks that a node has stored. */
    static long storedBytes(ClusterNode node, Set<PublicKey> senders) {
        BlockStore store = node.node().blocks();
        long bytes = 0;
        Height head = node.head().height();
        for (Height height = Height.ZERO.next(); !height.isAfter(head); height = height.next()) {
            List<Transaction> transactions = store.block(height).orElseThrow().transactions();
            List<TransactionResult> results = store.results(height).orElseThrow();
            for (int i = 0; i < transactions.size(); i++) {
                if (senders.contains(transactions.get(i).sender())) {
                    bytes += transactions.get(i).size() + results.get(i).toBytes().length;
                }
            }
        }
        return bytes;
    }
}
