package io.quorate.node.snapshot;

import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.FaultReport;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.LeftBehindText;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerId;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs snapshot sync for a node without blocks, before it has a store and a replica: on a restarted chain, neither can
 * exist without a snapshot.
 */
public final class SnapshotBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.sync");

    private SnapshotBootstrap() {}

    /**
     * Returns when a snapshot is sealed in the staging directory, or none is available.
     *
     * @param network not started yet; closed at the end
     * @param refusals logs failed connections, so that a node which its peers do not admit says so
     * @throws OperatorException if the node cannot listen or write, or the thread is interrupted
     */
    public static void run(SnapshotService.Setup setup, PeerNetwork network, Consumer<FailedConnection> refusals) {
        Genesis genesis = setup.config().genesis();
        ResponseFilter responses = new ResponseFilter(network, network.peerLimits());
        CompletableFuture<SyncStatus> outcome = new CompletableFuture<>();
        Consumer<SyncStatus> onStatus = status -> {
            if (!status.isBusy()) {
                outcome.complete(status);
            }
        };
        LOG.info(
                "looking for a snapshot that follows from {}",
                setup.config()
                        .trusted()
                        .map(pin -> "the trusted block " + pin)
                        .orElse("genesis; without --trusted, the keys of every past quorum are trusted"));
        try (network;
                SnapshotService service = new SnapshotService(
                        setup,
                        () -> EpochRules.of(genesis),
                        new MemoryBlockStore(),
                        network,
                        responses,
                        onStatus,
                        outcome::completeExceptionally)) {
            network.start(new Listener(responses, service, refusals));
            service.start();
            SyncStatus last = outcome.get();
            if (last instanceof SyncStatus.Blocked blocked) {
                throw OperatorException.failure(
                        LeftBehindText.obstacle(blocked) + ": " + LeftBehindText.advice(blocked));
            }
            if (last instanceof SyncStatus.Following) {
                LOG.warn(
                        "no peer serves a complete snapshot{}",
                        genesis.restart().isEmpty() ? ": fetching all blocks instead" : "");
            }
        } catch (IOException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        } catch (ExecutionException e) {
            throw OperatorException.failure(
                    "snapshot sync failed: "
                            + Objects.requireNonNull(e.getCause()).getMessage(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw OperatorException.failure("stopped while fetching a snapshot; the next start resumes it", e);
        }
    }

    /** Ignores messages meant for a replica. */
    private record Listener(ResponseFilter responses, SnapshotService service, Consumer<FailedConnection> refusals)
            implements PeerNetwork.Listener {
        @Override
        public void connected(PeerId peer, PeerInfo info) {}

        @Override
        public void disconnected(PeerId peer, PeerInfo info) {}

        @Override
        public void received(PeerId peer, Message message, int bytes) {
            if (message instanceof SnapshotMessage snapshot && responses.admit(peer, message)) {
                service.received(peer, snapshot);
            }
        }

        @Override
        public void refused(FailedConnection connection) {
            refusals.accept(connection);
        }

        @Override
        public void faulted(FaultReport report) {
            if (!(report.sanction() instanceof Reputation.Sanction.None)) {
                LOG.warn(
                        "closed the connection to {} after a fault: {}",
                        report.peer().shortText(),
                        report.reason());
            }
        }
    }
}
