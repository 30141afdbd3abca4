package io.quorate.client;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;

/** Makes an asynchronous call a blocking one, by running its steps on the thread that waits for it. Used once. */
final class CallerExecutor implements Executor {
    /** A call has one request at a time, so this holds at most the steps that send it and that end it. */
    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();

    @Override
    public void execute(Runnable step) {
        steps.add(step);
    }

    /** Waits for a call that one of this executor's steps completes. An interrupt cancels it. */
    <T> T await(CompletableFuture<T> call) throws RpcErrorException, IOException, InterruptedException {
        try {
            while (!call.isDone()) {
                steps.take().run();
            }
            return call.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RpcErrorException error) {
                throw error;
            }
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        } finally {
            call.cancel(false);
        }
    }
}
