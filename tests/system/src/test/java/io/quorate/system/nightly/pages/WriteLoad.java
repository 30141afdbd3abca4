package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.QuorateClient;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.cluster.Await;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A client that writes one new key after the other in the background. Each write must become final and succeed. */
final class WriteLoad implements AutoCloseable {
    /** Keeps the chain short, because nodes that start late have to execute all of it. */
    private static final long PAUSE_MILLIS = 100;

    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Future<Void> writing;

    /** Starts to write the value {@code x} under the keys {@code MEMBER/load-0}, {@code MEMBER/load-1} and so on. */
    WriteLoad(QuorateClient client, String member, Signer operator) {
        writing = thread.submit(() -> {
            while (!stopped.get()) {
                put(client, operator, member + "/load-" + acknowledged.get());
                acknowledged.incrementAndGet();
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            return null;
        });
    }

    /** Writes one key, and fails unless the write has become final and succeeded. */
    static void put(QuorateClient client, Signer sender, String key) throws Exception {
        Transaction transaction = new TransactionBuilder(client.chain(), client.expiry(Duration.ofMinutes(5)))
                .add(KvCalls.put(key, Bytes.ofText("x")))
                .sign(sender);
        assertThat(client.submit(transaction, Duration.ofMinutes(1)))
                .as("the write of %s", key)
                .isInstanceOfSatisfying(
                        Submission.Final.class,
                        done -> assertThat(done.result()).isInstanceOf(TransactionResult.Ok.class));
    }

    /** Waits until some more writes are acknowledged, or one has failed. */
    void awaitWrites() throws InterruptedException {
        int before = acknowledged.get();
        Await.until("more writes", acknowledged::toString, () -> writing.isDone() || acknowledged.get() > before + 2);
    }

    /**
     * Stops after the current write, and returns the number of writes.
     *
     * @throws ExecutionException if a write has failed
     */
    int finish() throws InterruptedException, ExecutionException {
        stopped.set(true);
        writing.get();
        assertThat(acknowledged).hasPositiveValue();
        return acknowledged.get();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
