package io.quorate.node.runtime;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.health.CertificateStatus;
import io.quorate.node.health.Finding;
import io.quorate.node.health.HeadroomSources;
import io.quorate.node.health.HealthMonitor;
import io.quorate.node.health.MemberProblem;
import io.quorate.node.health.OwnValidator;
import io.quorate.node.health.RecentObserver;
import io.quorate.node.health.ValidatorActivity;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.health.VoteHistory;
import io.quorate.node.log.LogObserver;
import io.quorate.node.log.ViewLog;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.signer.SignerClient;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.sync.ValidatorLag;
import io.quorate.storage.blocks.RocksBlockStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates the parts that tell the operator about a node: the observers of its replica, its metrics and its health. */
final class MonitoringWiring {
    final ReportQueue reports;
    final RecentObserver recent;
    final ValidatorNames names;
    final ValidatorActivity activity;
    final VoteHistory votes;
    final ValidatorLag lag;
    final Instrumentation instruments;
    final HealthMonitor health;
    final HeadroomSources headroom = new HeadroomSources();
    private final Supplier<Duration> blockInterval;

    // The servers start after the node, and then set these.
    final List<Supplier<List<Finding>>> warningSources = new CopyOnWriteArrayList<>();
    volatile Optional<Supplier<CertificateStatus>> certificate = Optional.empty();

    MonitoringWiring(NodeContext node, StorageWiring storage, Optional<SignerClient> signer, Resources resources) {
        RocksBlockStore store = storage.store;
        NodeKeys keys = storage.keys;
        this.reports = new ReportQueue(
                resources.add(TimerThread.named("reports")).delayed(ReportQueue.DELAY),
                System::nanoTime,
                InstantSource.system());
        this.blockInterval = node::blockInterval;
        this.recent = new RecentObserver(reports::nanos, reports::instant);
        this.names = new ValidatorNames(
                node.genesis,
                epoch -> BlockStore.ifReadable(() -> store.epoch(epoch)).map(BlockStore.EpochStart::set),
                store::state);
        this.activity = new ValidatorActivity(
                names, keys.consensus()::holds, node::blockInterval, reports::nanos, reports::instant);
        this.votes = new VoteHistory(names::set, names::of, node::delta, reports::nanos);
        this.lag = new ValidatorLag(names::set, ValidatorLag.THRESHOLD, reports::nanos);
        this.instruments = resources.add(new Instrumentation(names, storage.base.root()));
        // On a development chain the node's own operator key may be the owner.
        List<PublicKey> owners = Stream.concat(
                        node.config.identity().owners().stream(),
                        Stream.of(keys.operator().publicKey().address()))
                .toList();
        boolean enabled = node.config.identity().validator();
        List<PublicKey> stored = enabled ? List.of() : keys.storedConsensusKeys(node.config);
        this.health = new HealthMonitor(
                activity,
                keys.consensus(),
                () -> signer.flatMap(SignerClient::problem),
                () -> OwnValidator.read(
                        store.state(),
                        enabled,
                        enabled ? keys.consensus().held() : stored,
                        keys.operator().publicKey()),
                () -> MemberProblem.find(
                        store.state(), keys.consensus().held(), keys.operator().publicKey(), owners),
                storage.diskMonitor::health,
                node::blockInterval,
                System::nanoTime,
                InstantSource.system());
    }

    /** Creates the list of observers that only report, and so may get the replica's events late. */
    List<Observer> observers() {
        return List.of(
                instruments.observer(reports::nanos, blockInterval),
                new ViewLog(names),
                new LogObserver(names, System::nanoTime),
                recent,
                activity,
                votes,
                lag);
    }

    List<Finding> warnings() {
        return warningSources.stream().flatMap(source -> source.get().stream()).toList();
    }
}
