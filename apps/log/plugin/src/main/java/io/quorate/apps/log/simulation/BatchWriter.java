package io.quorate.apps.log.simulation;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.log.ProducerNames;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A temporary producer that keeps several batches under way. It sends them to random nodes in a random order, and again until it sees them in the
 * log. Batch {@code B} has the numbers after {@code B * SIZE}, and an entry's data is its number.
 */
final class BatchWriter {
    /** The name of each member's log. */
    static final String LOG = "batches";

    /** The groups of a log's tree and the batches have different bounds. */
    private static final int SIZE = 7;

    private static final int IN_FLIGHT = 3;
    private static final long POLL_MICROS = 20_000;
    private static final int BLOCKS_PER_ROUND = 3;

    private final ClientContext clients;
    private final MemberKeys member;
    private final SeededRandom random;
    private final int batches;
    private final String log;
    private final String producer;
    private long nextRound;
    private int roundsLeft;

    BatchWriter(ClientContext clients, MemberKeys member, int batches) {
        this.clients = clients;
        this.member = member;
        this.random = SeededRandom.of(clients.scenario().seed(), "batches " + member.name());
        this.batches = batches;
        this.roundsLeft = 2 * batches;
        this.log = member.name(LOG);
        this.producer = ProducerNames.temporary(clients.nowMillis(), new byte[12]);
    }

    void start() {
        clients.queue().after(POLL_MICROS, () -> {
            if (roundsLeft > 0 && !clients.isStopped()) {
                clients.currentChain()
                        .filter(chain -> chain.height().number() >= nextRound)
                        .ifPresent(this::round);
                start();
            }
        });
    }

    private void round(MemoryBlockStore chain) {
        long newest = LogTables.head(new TableReader(chain.state()), log).getNewest();
        int done = (int) (newest / SIZE);
        roundsLeft = done == batches ? 0 : roundsLeft - 1;
        nextRound = chain.height().number() + BLOCKS_PER_ROUND;
        List<Integer> open = new ArrayList<>(IntStream.range(done, Math.min(batches, done + IN_FLIGHT))
                .boxed()
                .toList());
        while (!open.isEmpty()) {
            send(batch(open.remove(/* index */ random.below(open.size()))));
        }
        if (done > 0 && random.happens(0.3)) {
            send(random.happens(0.5) ? batch(done - 1) : LogCalls.trim(log, random.between(1, newest / 2 + 1)));
        }
    }

    private void send(Operation operation) {
        clients.submitSoon(clients.transaction(member.operator(), operation), random);
    }

    private Operation batch(long number) {
        Batch.Builder batch = Batch.newBuilder().setLog(log);
        batch.getNumberingBuilder()
                .setProducer(producer)
                .setPrevious(number * SIZE)
                .setLast((number + 1) * SIZE);
        for (long sequence = number * SIZE + 1; sequence <= (number + 1) * SIZE; sequence++) {
            batch.addEntriesBuilder()
                    .setData(ByteString.copyFromUtf8(Long.toString(sequence)))
                    .setEntryKey(ByteString.copyFromUtf8(Long.toString(sequence % 3)));
        }
        return BatchCalls.batch(batch.build());
    }
}
