package io.quorate.client;

import io.quorate.client.QuorateClient.CheckedRead;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Makes a blocking call on a virtual thread. */
final class BackgroundCall {
    private BackgroundCall() {}

    /** Cancelling the future interrupts the call. */
    static <T> CompletableFuture<T> start(CheckedRead<T> call, Executor completing) {
        CompletableFuture<T> ended = new CompletableFuture<>();
        CompletableFuture<T> outcome = new CompletableFuture<>();
        var _ = ended.handleAsync(
                        (result, failure) ->
                                failure == null ? outcome.complete(result) : outcome.completeExceptionally(failure),
                        completing)
                .exceptionally(outcome::completeExceptionally); // if the executor rejects the task
        Thread thread = Thread.startVirtualThread(() -> {
            try {
                ended.complete(call.run());
            } catch (Exception | Error e) {
                ended.completeExceptionally(e);
            }
        });
        var _ = outcome.whenComplete((_, _) -> {
            if (!ended.isDone()) {
                thread.interrupt();
            }
        });
        return outcome;
    }
}
