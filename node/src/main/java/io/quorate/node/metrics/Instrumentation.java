package io.quorate.node.metrics;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.ObservedScheme;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.connection.Traffic;
import io.quorate.node.health.Finding;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.ValidatorHealth;
import io.quorate.node.health.ValidatorNames;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.storage.blocks.PendingWrite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Connects the node's parts to its metrics, by an observer and by wrappers that count and time. */
public final class Instrumentation implements AutoCloseable {
    private static final String JOURNAL = "the signing journal";

    private final NodeMetrics metrics;
    private final ValidatorNames names;
    private final Map<MessageKind, long[]> reported = new EnumMap<>(MessageKind.class);
    private final long[] transport = new long[2];
    private final long[] dropped = new long[2];

    @SuppressWarnings("HashKeys") // the keys consist of enums
    private final Map<List<?>, Long> exceeded = new HashMap<>();

    private long repeated;

    /** The names of the validators that were directly connected at the last report. */
    private volatile Set<String> connected = Set.of();

    public Instrumentation(ValidatorNames names, Path disk) {
        this.names = names;
        this.metrics = new NodeMetrics(disk);
    }

    /** Registers the validators of a new set, so that their counters start at zero. */
    public void validatorsChanged(ValidatorSet set) {
        names.of(set).forEach(metrics::validatorKnown);
    }

    public NodeMetrics metrics() {
        return metrics;
    }

    /** An observer that takes the time of each event from {@code nanos}. */
    public Observer observer(LongSupplier nanos, Supplier<Duration> blockInterval) {
        return new MetricsObserver(metrics, nanos, blockInterval, names, name -> connected.contains(name));
    }

    /** Wraps the journal to time its syncs, and to show its writes in {@code pending}. */
    public SigningJournal timed(SigningJournal journal, PendingWrite pending) {
        return new SigningJournal() {
            private boolean dirty;

            @Override
            public void recover(Consumer<Entry> reader) {
                journal.recover(reader);
            }

            @Override
            public void append(Entry entry) {
                dirty = true;
                pending.run(JOURNAL, () -> journal.append(entry));
            }

            @Override
            public void sync() {
                if (dirty) {
                    long begin = System.nanoTime();
                    pending.run(JOURNAL, journal::sync);
                    metrics.synced(Duration.ofNanos(System.nanoTime() - begin));
                    dirty = false;
                }
            }

            @Override
            public boolean isFull() {
                return journal.isFull();
            }

            @Override
            public void replace(List<Entry> live) {
                pending.run(JOURNAL, () -> journal.replace(live));
            }
        };
    }

    /** Wraps the signature scheme to count verifications. */
    public SignatureScheme counted(SignatureScheme scheme) {
        metrics.signaturesVerified(scheme.id(), 0);
        return new ObservedScheme(scheme, () -> metrics.signaturesVerified(scheme.id(), 1));
    }

    /** Updates the gauges of the node's health. Call from one thread only. */
    public void report(NodeHealth health) {
        Map<String, Duration> silence = new TreeMap<>();
        Map<String, Duration> clocks = new TreeMap<>();
        for (ValidatorHealth validator : health.validators()) {
            silence.put(validator.name(), validator.silence().orElse(Duration.ZERO));
            validator.clockOffset().ifPresent(offset -> clocks.put(validator.name(), offset));
        }
        Optional<Finding> disagreement = health.disagreement();
        if (health.signing() == NodeSigning.NO_VALIDATOR && (health.own().enabled() || disagreement.isPresent())) {
            metrics.notSigning(disagreement.map(found -> found.code().label()).orElse("not_in_set"));
        } else {
            metrics.signing(health.signing());
        }
        metrics.silence(silence);
        connected = health.validators().stream()
                .filter(ValidatorHealth::isConnected)
                .map(ValidatorHealth::name)
                .collect(Collectors.toCollection(TreeSet::new));
        metrics.activeParticipants(
                (int) health.validators().stream()
                        .filter(ValidatorHealth::active)
                        .count(),
                health.power(ValidatorHealth::active).units());
        metrics.clockOffset(health.clockOffset());
        metrics.validatorClocks(clocks);
    }

    /** Updates the stake and the status of the validators, whether they are in the set or not. */
    public void reportStakes(ReadableState state) {
        Map<String, ValidatorAccount> accounts = new TreeMap<>();
        ChainQueries queries = new ChainQueries(state);
        for (Member member : new Members(state).all()) {
            queries.validator(Members.key(member.getAccount()))
                    .ifPresent(account -> accounts.put(member.getName(), account));
        }
        metrics.stakes(accounts);
    }

    /** Adds the network traffic since the last call. Call from one thread only. */
    public void report(Traffic traffic) {
        for (MessageKind kind : MessageKind.values()) {
            long[] before = reported.computeIfAbsent(kind, k -> new long[2]);
            long[] now = {traffic.in(kind), traffic.out(kind)};
            metrics.networkBytes("in", kind.label(), now[0] - before[0]);
            metrics.networkBytes("out", kind.label(), now[1] - before[1]);
            reported.put(kind, now);
        }
        long[] now = {traffic.transportIn(), traffic.transportOut()};
        metrics.networkBytes("in", NodeMetrics.TRANSPORT, now[0] - transport[0]);
        metrics.networkBytes("out", NodeMetrics.TRANSPORT, now[1] - transport[1]);
        System.arraycopy(now, 0, transport, 0, 2);
    }

    /** Adds the limits that were exceeded since the last call. Call from one thread only. */
    public void report(LimitTree limits) {
        limits.exceeded().forEach(total -> {
            Long before = exceeded.put(List.of(total.resource(), total.branch()), total.times());
            metrics.limitExceeded(total.resource(), total.branch(), total.times() - (before == null ? 0 : before));
        });
    }

    /** Adds the messages dropped since the last call, given the totals. Call from one thread only. */
    public void reportDropped(long byVerifiers, long byReplica) {
        metrics.messagesDropped("verifier", byVerifiers - dropped[0]);
        metrics.messagesDropped("replica", byReplica - dropped[1]);
        dropped[0] = byVerifiers;
        dropped[1] = byReplica;
    }

    /** Adds the duplicate messages received since the last call, given the total. Call from one thread only. */
    public void reportDuplicates(long total) {
        metrics.gossipDuplicates(total - repeated);
        repeated = total;
    }

    @Override
    public void close() {
        metrics.close();
    }
}
