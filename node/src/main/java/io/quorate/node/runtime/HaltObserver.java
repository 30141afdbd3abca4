package io.quorate.node.runtime;

import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Height;
import java.util.concurrent.CompletableFuture;

/** Completes a future when the replica halts. */
public record HaltObserver(CompletableFuture<Height> halted) implements Observer {
    @Override
    public void halted(Height height) {
        halted.complete(height);
    }
}
