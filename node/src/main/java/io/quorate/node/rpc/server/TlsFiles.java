package io.quorate.node.rpc.server;

import io.netty.handler.ssl.SslContext;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.network.http.ServerCertificate;
import io.quorate.network.http.TlsPaths;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the certificate of two PEM files, and follows their changes. It compares their content, as a renewal may
 * replace a file, a link to it, or a mounted directory. While they are unusable it keeps the last good pair. Thread-safe.
 */
public final class TlsFiles implements Supplier<SslContext>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.rpc");
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration EXPIRY_NOTICE = Duration.ofDays(7);
    private static final int MAX_BYTES = 64 << 10;

    private final TlsPaths files;
    private final InstantSource clock;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "rpc-tls");
        thread.setDaemon(true);
        return thread;
    });

    private volatile ServerCertificate current;
    private String chainPem;
    private String keyPem;
    private String lastWarning = "";

    /** @throws OperatorException if the files cannot be used */
    public TlsFiles(TlsPaths files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
        chainPem = readChain(files);
        keyPem = readKey(files);
        current = parse(files, chainPem, keyPem);
    }

    /** Follows the files until {@link #close}. */
    public void watch() {
        var unused = poller.scheduleWithFixedDelay(this::reload, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public SslContext get() {
        return current.context();
    }

    synchronized void reload() {
        try {
            String chain = readChain(files);
            String key = readKey(files);
            if (!chain.equals(chainPem) || !key.equals(keyPem)) {
                current = parse(files, chain, key);
                chainPem = chain;
                keyPem = key;
                LOG.info("reloaded the TLS certificate {}, valid until {}", files.certificate(), current.expiry());
            }
            warn(expiryWarning());
        } catch (RuntimeException e) {
            warn(e.getMessage() + "; still serving the previous certificate, valid until " + current.expiry());
        }
    }

    private String expiryWarning() {
        Instant now = clock.instant();
        Instant expiry = current.expiry();
        return now.plus(EXPIRY_NOTICE).isBefore(expiry)
                ? ""
                : "the TLS certificate " + files.certificate() + (now.isAfter(expiry) ? " expired at " : " expires at ")
                        + expiry + ": renew it";
    }

    /** Logs each problem once. Empty text means that there is none. */
    private void warn(String problem) {
        if (!problem.isEmpty() && !problem.equals(lastWarning)) {
            LOG.warn("{}", problem);
        }
        lastWarning = problem;
    }

    private static String readChain(TlsPaths files) {
        return text("--rpc-tls-cert " + files.certificate(), () -> SmallFile.read(files.certificate(), MAX_BYTES));
    }

    private static String readKey(TlsPaths files) {
        return text("--rpc-tls-key " + files.key(), () -> PrivateFile.read(files.key(), MAX_BYTES));
    }

    private static String text(String name, FileErrors.FileWork<byte[]> read) {
        return new String(FileErrors.explain("cannot read " + name, read), StandardCharsets.US_ASCII);
    }

    private static ServerCertificate parse(TlsPaths files, String chain, String key) {
        try {
            return ServerCertificate.parse(chain, key);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(
                    "cannot use --rpc-tls-cert " + files.certificate() + " with --rpc-tls-key " + files.key() + ": "
                            + e.getMessage(),
                    e);
        }
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
