package io.quorate.node.rpc.jwt;

import io.quorate.api.text.PrintableText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The present keys of one issuer, which a thread of its own fetches. No method blocks. Thread-safe. */
final class IssuerKeys implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.rpc");
    private static final Duration REFRESH = Duration.ofMinutes(5);

    /** Whoever cuts the node off from its issuer keeps a withdrawn key valid for no longer. */
    private static final Duration MAX_AGE = Duration.ofDays(1);

    private static final int MAX_KEYS = 100;
    private static final int MAX_PROBLEM_LENGTH = 400;

    /** @param at when the fetch began */
    record Fetched(List<IssuerKey> keys, Instant at) {
        static final Fetched NOTHING = new Fetched(List.of(), Instant.EPOCH);
    }

    private final Issuer issuer;
    private final KeyDownload download;
    private final InstantSource clock;
    private final Duration pause;
    private final Semaphore wanted = new Semaphore(0);
    private final Thread thread;
    private volatile Fetched fetched = Fetched.NOTHING;

    /** Why the last fetch has failed; empty if it has not. */
    private volatile String problem = "";

    /** @param pause the least time between two fetches */
    IssuerKeys(Issuer issuer, Map<String, String> environment, InstantSource clock, Duration pause) {
        this.issuer = issuer;
        this.download = new KeyDownload(issuer, environment);
        this.clock = clock;
        this.pause = pause;
        this.thread =
                Thread.ofPlatform().daemon().name("issuer-" + issuer.name()).unstarted(this::follow);
    }

    void start() {
        thread.start();
    }

    Issuer issuer() {
        return issuer;
    }

    Fetched current() {
        Fetched last = fetched;
        return clock.instant().isBefore(last.at().plus(MAX_AGE)) ? last : Fetched.NOTHING;
    }

    boolean isFailing() {
        return !problem.isEmpty();
    }

    /** Asks for a fetch as soon as the pause allows. */
    void refresh() {
        if (wanted.availablePermits() == 0) {
            wanted.release();
        }
    }

    private void follow() {
        try {
            while (!thread.isInterrupted()) {
                wanted.drainPermits();
                fetch();
                Thread.sleep(pause);
                if (!isFailing()) {
                    var _ = wanted.tryAcquire(REFRESH.minus(pause).toMillis(), TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException e) {
            thread.interrupt();
        }
    }

    private void fetch() throws InterruptedException {
        Instant began = clock.instant();
        try {
            JsonNode all = download.keySet().path("keys");
            if (!all.isArray()) {
                throw new IOException("the document is no key set, since it has no list \"keys\": correct keys");
            }
            List<IssuerKey> keys = all.valueStream()
                    .flatMap(key -> IssuerKey.of(key).stream())
                    .limit(MAX_KEYS)
                    .toList();
            boolean isNews = isFailing() || fetched.keys().isEmpty();
            // Also if there is none, since the issuer has then withdrawn the earlier ones.
            fetched = new Fetched(keys, began);
            if (keys.isEmpty()) {
                throw new IOException("it has no public key for signatures with EC, or RSA of 2,048 bits or more");
            }
            problem = "";
            if (isNews) {
                LOG.info("fetched the keys of issuer {}", issuer.name());
            }
        } catch (IOException | RuntimeException e) {
            // Whatever an issuer sends, the thread must go on.
            report(e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString());
        }
    }

    private void report(String reason) {
        String shown = PrintableText.replace(
                reason.substring(0, Math.min(reason.length(), MAX_PROBLEM_LENGTH)), PrintableText::escape);
        if (!shown.equals(problem) && !thread.isInterrupted()) {
            LOG.warn("cannot fetch the keys of issuer {}, and will retry: {}", issuer.name(), shown);
        }
        problem = shown;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
