package io.quorate.simulator.cluster;

import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.scheme.MemberKeys;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Clients that each write one value after the other through one honest node, as those of a benchmark do. */
final class Writers {
    /** All nodes have started and are connected by then. */
    private static final long START_MICROS = 3_000_000;

    private static final long RETRY_MICROS = 100_000;

    private final World world;
    private final Clients clients;
    private final Map<TransactionId, Integer> waiting = new TreeMap<>();

    Writers(World world, Clients clients) {
        this.world = world;
        this.clients = clients;
    }

    void start() {
        for (int writer = 0; writer < world.scenario().clientLoad().writers(); writer++) {
            writeAfter(START_MICROS, writer);
        }
    }

    private SimulatedNode nodeOf(int writer) {
        List<SimulatedNode> honest = world.honest();
        return honest.get(writer % honest.size());
    }

    private void writeAfter(long micros, int writer) {
        world.queue().after(micros, () -> {
            if (!clients.isStopped()) {
                MemberKeys member = world.member(nodeOf(writer).member());
                Bytes value = Bytes.of(new byte[world.scenario().clientLoad().valueBytes()]);
                Transaction write =
                        clients.transaction(member.operator(), KvCalls.put(member.name("writer-" + writer), value));
                waiting.put(write.id(), writer);
                clients.submit(write, nodeOf(writer));
            }
        });
    }

    void finalized(SimulatedNode node, Block block) {
        block.transactions().forEach(transaction -> answered(node, transaction.id(), 0));
    }

    void refused(SimulatedNode node, TransactionId transaction) {
        answered(node, transaction, RETRY_MICROS);
    }

    private void answered(SimulatedNode node, TransactionId transaction, long pauseMicros) {
        Integer writer = waiting.get(transaction);
        if (writer != null && nodeOf(writer).equals(node)) {
            waiting.remove(transaction);
            writeAfter(pauseMicros, writer);
        }
    }
}
