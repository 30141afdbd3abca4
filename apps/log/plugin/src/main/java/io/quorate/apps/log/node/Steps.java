package io.quorate.apps.log.node;

import io.quorate.chain.module.FailureReason;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.node.StringNode;

/** Chains the steps of a call that sends several transactions. None runs on the thread that has completed the one before it. */
record Steps(StateReads reads, Caller caller) {

    /** A step, which may read the disk and sign. */
    interface Step<T> {
        CompletableFuture<RpcAnswer<T>> run() throws RpcException;
    }

    static boolean hasFailed(RpcAnswer<?> answer, FailureReason reason) {
        return answer instanceof RpcAnswer.Failure<?> failed
                && StringNode.valueOf(reason.code())
                        .equals(failed.error().data().get("code"));
    }

    <T> CompletableFuture<RpcAnswer<T>> onWorker(Step<T> step) {
        return flattened(reads.queue(ReadOptions.DEFAULT, caller, (_, _) -> step.run()));
    }

    /** Runs a step once another has succeeded. */
    <A, T> CompletableFuture<RpcAnswer<T>> after(CompletableFuture<RpcAnswer<A>> first, Step<T> step) {
        return first.thenCompose(
                answer -> answer instanceof RpcAnswer.Failure<A> failed ? failure(failed) : onWorker(step));
    }

    /** Runs a step once a cheap condition holds after a block, or the time is over. */
    <T> CompletableFuture<RpcAnswer<T>> when(BooleanSupplier condition, Duration wait, Step<T> step) {
        return flattened(
                reads.poll(_ -> condition.getAsBoolean(), wait, ReadOptions.DEFAULT, caller, (_, _) -> step.run()));
    }

    private static <T> CompletableFuture<RpcAnswer<T>> flattened(
            CompletableFuture<RpcAnswer<CompletableFuture<RpcAnswer<T>>>> begun) {
        return begun.thenCompose(answer -> switch (answer) {
            case RpcAnswer.Result<CompletableFuture<RpcAnswer<T>>> running -> running.value();
            case RpcAnswer.Failure<CompletableFuture<RpcAnswer<T>>> failed -> failure(failed);
        });
    }

    private static <T> CompletableFuture<RpcAnswer<T>> failure(RpcAnswer.Failure<?> failed) {
        return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(failed.error()));
    }
}
