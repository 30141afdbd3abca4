package io.quorate.sdk;

import io.quorate.sdk.QuorateException.Reason;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Lets any thread end the polls of one consumer. Only an interrupt ends a request, and one of the program's thread could not be told from the
 * program's own. So each poll runs on a virtual thread, which has always finished with the consumer when the poll returns. Thread-safe.
 */
final class WakeablePoll {
    private boolean isWoken;
    private Optional<Thread> reader = Optional.empty();

    synchronized void wakeup() {
        isWoken = true;
        reader.ifPresent(Thread::interrupt);
    }

    /** A result or a failure that is there in spite of a wakeup comes first, and leaves the wakeup to the next poll. */
    <T> List<T> run(Supplier<List<T>> poll) {
        CompletableFuture<List<T>> result = new CompletableFuture<>();
        Thread thread = start(() -> {
            try {
                result.complete(poll.get());
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        try {
            thread.join();
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            if (e.getCause() instanceof QuorateException failure) {
                if (failure.reason() == Reason.INTERRUPTED) {
                    throwIfWoken();
                }
                failure.fillInStackTrace(); // shows the program's call. Its cause shows the request
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException other ? other : e;
        }
    }

    private synchronized Thread start(Runnable work) {
        throwIfWoken();
        if (Thread.interrupted()) {
            throw Retries.interrupted(new InterruptedException(), false);
        }
        Thread thread = Thread.ofVirtual().name("quorate-client-poll").start(work);
        reader = Optional.of(thread);
        return thread;
    }

    private synchronized void throwIfWoken() {
        if (isWoken) {
            isWoken = false;
            throw new WakeupException();
        }
    }
}
