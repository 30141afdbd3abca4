package io.quorate.node.runtime;

import io.quorate.chain.members.Members;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.health.CertificateStatus;
import io.quorate.node.health.ExecutionMarks;
import io.quorate.node.health.ExecutionMonitor;
import io.quorate.node.health.Finding;
import io.quorate.node.health.HeadroomSources;
import io.quorate.node.health.HealthMonitor;
import io.quorate.node.health.MemberProblem;
import io.quorate.node.health.OwnValidator;
import io.quorate.node.health.RecentObserver;
import io.quorate.node.health.ValidatorActivity;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.health.VoteHistory;
import io.quorate.node.log.ExecutionLog;
import io.quorate.node.log.LogObserver;
import io.quorate.node.log.ViewLog;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.runtime.clients.LeftOutTransactions;
import io.quorate.node.signer.SignerClient;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.sync.ValidatorLag;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the parts that tell the operator about a node: the observers of its replica, its metrics and its health. */
final class MonitoringWiring {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    final ReportQueue reports;
    final RecentObserver recent;
    final ValidatorNames names;
    final ValidatorActivity activity;
    final VoteHistory votes;
    final ValidatorLag lag;
    final Instrumentation instruments;
    final HealthMonitor health;
    final ExecutionMonitor executions;
    final ExecutionLog executionLog = new ExecutionLog(System::nanoTime);
    final LeftOutTransactions leftOut;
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
        // The built-in modules bound their memory, so a node without jars is spared the marks.
        this.executions = new ExecutionMonitor(
                node.limits.executionTimer(),
                node.config.modules().isEmpty() ? Optional.empty() : openMarks(storage.base));
        warningSources.add(executions::findings);
        // What has ended the previous process may end this one before the first sample.
        executionLog.report(executions.notices());
        this.leftOut = new LeftOutTransactions(
                node.published::pending,
                () -> node.published.snapshot().isolated(),
                () -> node.published.snapshot().starvedFor(),
                transaction -> new Members(store.state())
                        .sender(transaction.sender())
                        .active()
                        .map(key -> key.member().getName()));
    }

    private static Optional<ExecutionMarks> openMarks(BasePath base) {
        Path file = base.root().resolve(BasePath.EXECUTING);
        try {
            return Optional.of(ExecutionMarks.open(file));
        } catch (IOException e) {
            LOG.warn("cannot write {}, which would name a module that exhausts the heap{}", file, BasePath.advised(e));
            return Optional.empty();
        }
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
                lag,
                leftOut);
    }

    List<Finding> warnings() {
        return warningSources.stream().flatMap(source -> source.get().stream()).toList();
    }
}
