package io.quorate.sdk;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The future of an append. It notes whether anybody has asked for the outcome, so that a failure is reported, but only once. */
final class AppendFuture<T> extends CompletableFuture<T> {
    private volatile boolean watched;

    boolean isWatched() {
        return watched;
    }

    /** Every method that adds a callback calls this one. */
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        watched = true;
        return new CompletableFuture<>();
    }

    @Override
    public T join() {
        watched = true;
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        watched = true;
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        watched = true;
        return super.get(timeout, unit);
    }
}
