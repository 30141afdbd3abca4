package io.quorate.node.rpc.access;

import io.netty.handler.ssl.SslContext;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.network.http.ServerCertificate;
import io.quorate.network.http.TlsPaths;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.CertificateStatus;
import io.quorate.node.health.CertificateStatus.Limit;
import io.quorate.node.health.CertificateStatus.Problem;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.log.LogRateLimit;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the certificate of two PEM files, and follows their changes (rpc-access.md, Renewing the certificate). It
 * compares their content, as a renewal may replace a file, a link to it, or a mounted directory. Thread-safe.
 */
public final class TlsFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.rpc");
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration REMINDER_INTERVAL = Duration.ofDays(1);
    private static final int MAX_BYTES = 64 << 10;

    private final TlsPaths files;
    private final InstantSource clock;
    private final LogRateLimit reminders;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "rpc-tls");
        thread.setDaemon(true);
        return thread;
    });

    private volatile ServerCertificate served;
    private volatile Optional<String> reloadFailure = Optional.empty();

    /** What the files held at the last poll. */
    private Reading previous;

    /** The content of the files, or why they cannot be read. It is parsed at most once. */
    private final class Reading {
        private String chain = "";
        private String key = "";
        private String whyUnreadable = "";
        private Optional<OperatorException> failure = Optional.empty();
        private Optional<ServerCertificate> parsed = Optional.empty();

        Reading() {
            try {
                chain = text(
                        "--rpc-tls-cert " + files.certificate(), () -> TextFile.read(files.certificate(), MAX_BYTES));
                // Checked first, or the advice would be to hide a file that holds no secret.
                if (isOneFile() && !chain.contains("PRIVATE KEY")) {
                    throw OperatorException.failure("--rpc-tls-cert " + files.certificate()
                            + " holds no private key in PEM format: name the key's file with --rpc-tls-key");
                }
                key = text(keyOption(), () -> PrivateFile.read(files.key(), MAX_BYTES));
            } catch (OperatorException e) {
                whyUnreadable = String.valueOf(e.getMessage());
                failure = Optional.of(e);
            }
        }

        boolean hasContentOf(Reading other) {
            return chain.equals(other.chain) && key.equals(other.key) && whyUnreadable.equals(other.whyUnreadable);
        }

        /** @throws OperatorException if the files cannot be used */
        ServerCertificate certificate() {
            if (parsed.isEmpty() && failure.isEmpty()) {
                try {
                    parsed = Optional.of(ServerCertificate.parse(chain, key));
                } catch (IllegalArgumentException e) {
                    failure = Optional.of(OperatorException.failure(cannotUse(String.valueOf(e.getMessage())), e));
                }
            }
            return parsed.orElseThrow(failure::orElseThrow);
        }
    }

    /**
     * Reads the files. A certificate that has expired or is not valid yet is served nevertheless, with an error in the
     * log: a validator must not stay down because remote callers cannot reach it.
     *
     * @throws OperatorException if the files cannot be used
     */
    public TlsFiles(TlsPaths files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
        this.reminders = new LogRateLimit(1, REMINDER_INTERVAL, () -> TimeUnit.MILLISECONDS.toNanos(clock.millis()));
        previous = new Reading();
        served = previous.certificate();
    }

    /** Follows the files until {@link #close}. */
    public void watch() {
        var _ = poller.scheduleWithFixedDelay(this::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The context for a new connection. */
    public SslContext context() {
        return served.context();
    }

    public CertificateStatus status() {
        return statusOf(served, reloadFailure.isPresent());
    }

    /**
     * Acts on the files only when two polls in a row have found the same content. A renewal writes two files, one after
     * the other, and a chain that is cut off between two certificates looks complete.
     */
    synchronized void poll() {
        Instant now = clock.instant();
        Reading reading = new Reading();
        if (reading.hasContentOf(previous)) {
            reload(now);
        } else {
            previous = reading;
        }
        warnOfValidity(now);
    }

    private void reload(Instant now) {
        try {
            ServerCertificate offered = previous.certificate();
            if (!offered.chain().equals(served.chain())) {
                requireNoWorse(statusOf(offered, false), now);
                served = offered;
                LOG.info(
                        "reloaded the TLS certificate {}, valid until {}",
                        files.certificate(),
                        status().notAfter().time());
            } else if (reloadFailure.isPresent()) {
                LOG.info("the TLS files hold the certificate that is being served again");
            }
            reloadFailure = Optional.empty();
        } catch (RuntimeException e) {
            String failure = String.valueOf(e.getMessage());
            if (!reloadFailure.equals(Optional.of(failure))) {
                LOG.warn(
                        "{}; still serving the previous certificate, valid until {}",
                        failure,
                        status().notAfter().time());
            }
            reloadFailure = Optional.of(failure);
        }
    }

    /** A valid certificate never gives way to one that clients would refuse. Each poll asks again, as time passes. */
    private void requireNoWorse(CertificateStatus offered, Instant now) {
        if (status().isValidAt(now) && !offered.isValidAt(now)) {
            throw OperatorException.failure(
                    cannotUse(offered.validityProblem(now).orElseThrow().text()));
        }
    }

    private void warnOfValidity(Instant now) {
        CertificateStatus status = status();
        Optional<Problem> problem = status.validityProblem(now);
        if (problem.isPresent() && reminders.tryLog(problem.get().text())) {
            String line = files.certificate() + ": " + problem.get().text() + NodeHealth.ADVICE
                    + problem.get().remedy();
            if (status.isValidAt(now)) {
                LOG.warn("{}", line);
            } else {
                LOG.error("{}", line);
            }
        }
    }

    private static CertificateStatus statusOf(ServerCertificate certificate, boolean reloadFailed) {
        X509Certificate last = certificate.lastToBegin();
        X509Certificate first = certificate.firstToExpire();
        return new CertificateStatus(
                new Limit(last.getNotBefore().toInstant(), nameOf(last, certificate)),
                new Limit(first.getNotAfter().toInstant(), nameOf(first, certificate)),
                reloadFailed);
    }

    private static String nameOf(X509Certificate one, ServerCertificate all) {
        return one.equals(all.chain().getFirst())
                ? "the TLS certificate"
                : "the certificate of the authority " + one.getSubjectX500Principal() + " in the TLS chain";
    }

    private boolean isOneFile() {
        return files.key().equals(files.certificate());
    }

    private String keyOption() {
        return (isOneFile() ? "the key in --rpc-tls-cert " : "--rpc-tls-key ") + files.key();
    }

    private String cannotUse(String reason) {
        return "cannot use --rpc-tls-cert " + files.certificate() + (isOneFile() ? "" : " with " + keyOption()) + ": "
                + reason;
    }

    private static String text(String name, FileErrors.FileWork<byte[]> read) {
        return new String(FileErrors.explain("cannot read " + name, read), StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
