package io.quorate.node.runtime;

import io.quorate.node.config.OperatorException;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Height;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ways in which a node ends by itself. Thread-safe.
 *
 * @param failure see {@link Node#failure}
 * @param halted see {@link Node#halted}
 * @param restored see {@link Node#restored}
 */
record Termination(
        CompletableFuture<Throwable> failure, CompletableFuture<Height> halted, CompletableFuture<Height> restored)
        implements Observer {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    Termination() {
        this(new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>());
    }

    @Override
    public void halted(Height height) {
        halted.complete(height);
    }

    void onSyncStatus(SyncStatus status) {
        if (status instanceof SyncStatus.Restored verified) {
            restored.complete(verified.snapshot());
        } else if (status instanceof SyncStatus.Forked fork) {
            failure.complete(StoreOpener.forked(fork.trusted(), fork.found()));
        }
    }

    void fail(Throwable cause) {
        LOG.error("stopping the node: {}", cause.getMessage(), cause);
        failure.complete(cause);
    }

    /** Fails without a stack trace, because the configuration is wrong. */
    void misconfigured(OperatorException error) {
        if (failure.complete(error)) {
            LOG.error("stopping the node: {}", error.getMessage());
        }
    }
}
