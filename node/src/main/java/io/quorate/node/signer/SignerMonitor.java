package io.quorate.node.signer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.network.http.HttpAnswer;
import io.quorate.node.log.LogRateLimit;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log, metrics and health of a signer. Thread-safe. */
final class SignerMonitor {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.signer");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Timer signing = Timer.builder("signer.signing")
            .description("Time to sign a request and make it durable")
            .register(registry);
    private final LogRateLimit repeats = new LogRateLimit(1, Duration.ofMinutes(1), System::nanoTime);
    /** For each cause, so that strangers cannot hide a conflict. The metric counts all refusals. */
    private final LogRateLimit causes = new LogRateLimit(System::nanoTime);

    private volatile boolean serving;

    /** Why the latest vote of this session was refused, if it was. */
    private volatile Optional<SignerReply.NotSigned> refusal = Optional.empty();

    SignerMonitor() {
        Gauge.builder("signer.serving", () -> serving ? 1 : 0)
                .description("1 while a node is served")
                .register(registry);
        for (SignerReply.Cause cause : SignerReply.Cause.values()) {
            refusals(cause).increment(0);
        }
    }

    private Counter refusals(SignerReply.Cause cause) {
        return Counter.builder("signer.refusals")
                .description("Refused calls")
                .tag("cause", label(cause))
                .register(registry);
    }

    private static String label(SignerReply.Cause cause) {
        return cause.name().toLowerCase(Locale.ROOT);
    }

    void opened(PeerId node) {
        serving = true;
        refusal = Optional.empty();
        LOG.info("serving node {}", node);
    }

    void replaced(PeerId previous, PeerId next) {
        LOG.warn(
                "node {} takes over, because it is better able to vote than node {}: run quorate diagnose against the latter",
                next,
                previous);
    }

    void closed(PeerId node) {
        serving = false;
        LOG.info("the connection of node {} has ended", node);
    }

    void replied(SignerCall call, SignerReply reply, long nanos) {
        if (reply instanceof SignerReply.Signed) {
            signing.record(nanos, TimeUnit.NANOSECONDS);
        }
        if (call instanceof SigningRequest.OfVote) {
            refusal = reply instanceof SignerReply.NotSigned refused ? Optional.of(refused) : Optional.empty();
        }
    }

    /** Nodes repeat their calls, so a line is logged once a minute. */
    void refused(PeerId node, SignerReply.NotSigned refused) {
        refusals(refused.cause()).increment();
        String line = "refused node " + node + " (" + label(refused.cause()) + "): " + refused.reason();
        if (repeats.tryLog(line) && causes.tryLog(refused.cause().name())) {
            LOG.warn("{}", line);
        }
    }

    String scrape() {
        return registry.scrape();
    }

    HttpAnswer health() {
        Optional<String> problem =
                serving ? refusal.map(refused -> "refused " + refused.reason()) : Optional.of("no node is served");
        return HttpAnswer.text(
                problem.isEmpty() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                problem.orElse("serving"));
    }
}
