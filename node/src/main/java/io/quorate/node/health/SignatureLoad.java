package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the validators that send far more signatures than the chain needs, in messages of whatever kind. This proves no
 * fault, so it is only reported: the verifiers' fair turns are the defence. Thread-safe.
 *
 * <p>An honest validator sends each transaction and vote a few times at most. The chain's need is estimated in two ways,
 * and the higher estimate counts: by what this node finalizes, and by what the median validator sends. The first covers
 * a peer that serves old blocks, the second a busy peer while this node is stalled.
 */
public final class SignatureLoad implements Observer {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    static final Duration PERIOD = Duration.ofSeconds(5);

    /** Signatures per second that are never reported. */
    private static final long BASE_RATE = 2_000;

    /** Beyond that rate, a validator is reported if it sends this multiple of the chain's need. */
    private static final long FACTOR = 4;

    private final Function<PeerId, Optional<PublicKey>> validators;
    private final Function<PublicKey, String> names;
    private final LongSupplier nanoClock;
    private final Map<PublicKey, Long> sent = new HashMap<>();
    private long used;
    private long since;
    private volatile Map<PublicKey, Long> flooding = Map.of();

    /** @param validators the key that a peer proved, if it is that of a current validator */
    public SignatureLoad(
            Function<PeerId, Optional<PublicKey>> validators,
            Function<PublicKey, String> names,
            LongSupplier nanoClock) {
        this.validators = validators;
        this.names = names;
        this.nanoClock = nanoClock;
        this.since = nanoClock.getAsLong();
    }

    /** Counts a message, whether it will be verified or not. */
    public void received(PeerId from, Message message) {
        validators.apply(from).ifPresent(key -> add(key, message.signatureCount()));
    }

    private synchronized void add(PublicKey key, long signatures) {
        sent.merge(key, signatures, Long::sum);
    }

    @Override
    public synchronized void certified(Certificate certificate) {
        used += certificate.signatures().size();
    }

    @Override
    public synchronized void finalized(
            Round round,
            Block block,
            List<TransactionResult> receipts,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        used += block.transactions().size();
    }

    /** Ends the period if it is over, and logs each flood that began in it. One thread calls this, about once a second. */
    public void check(int setSize) {
        Map<PublicKey, Long> before = flooding;
        endPeriod(setSize);
        flooding.forEach((key, rate) -> {
            if (!before.containsKey(key)) {
                LOG.warn(
                        "validator {} floods this node with {} signatures a second: see quorate diagnose",
                        names.apply(key),
                        rate);
            }
        });
    }

    private synchronized void endPeriod(int setSize) {
        long now = nanoClock.getAsLong();
        if (now - since < PERIOD.toNanos()) {
            return;
        }
        double seconds = (now - since) / 1e9;
        List<Long> counts = sent.values().stream().sorted().toList();
        long median = counts.isEmpty() ? 0 : counts.get((counts.size() - 1) / 2);
        double limit = BASE_RATE * seconds + FACTOR * Math.max(used, setSize * median);
        flooding = sent.entrySet().stream()
                .filter(entry -> entry.getValue() > limit)
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, entry -> Math.round(entry.getValue() / seconds)));
        sent.clear();
        used = 0;
        since = now;
    }

    /** The validators that flooded this node in the last period, with their signatures per second. */
    public Map<PublicKey, Long> flooding() {
        return flooding;
    }
}
