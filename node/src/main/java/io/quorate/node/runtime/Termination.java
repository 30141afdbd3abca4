package io.quorate.node.runtime;

import io.quorate.api.version.BuildInfo;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.consensus.DivergedResultException;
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
        if (cause instanceof DivergedResultException) {
            // Operators compare this between nodes. The replica is deterministic, and so knows nothing of it.
            misconfigured(OperatorException.failure(
                    cause.getMessage() + ". This node runs Quorate " + BuildInfo.CURRENT.version() + " on Java "
                            + Runtime.version(),
                    cause));
            return;
        }
        LOG.error("stopping the node: {}", cause.getMessage(), cause);
        failure.complete(cause);
    }

    /** Fails without a stack trace, because the node's configuration or installation is wrong. */
    void misconfigured(OperatorException error) {
        if (failure.complete(error)) {
            LOG.error("stopping the node: {}", error.getMessage());
        }
    }
}
