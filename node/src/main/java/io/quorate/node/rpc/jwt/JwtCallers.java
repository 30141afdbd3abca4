package io.quorate.node.rpc.jwt;

import io.quorate.network.memory.BoundedMap;
import io.quorate.node.health.Headroom;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Tells which token a JWT selects. It remembers its verdicts, and rations the checks that fail. No method waits for an
 * issuer. Thread-safe.
 */
public final class JwtCallers implements AutoCloseable {
    /** The least time between two fetches of an issuer's keys, however many JWTs name an unknown key. */
    public static final Duration FETCH_PAUSE = Duration.ofSeconds(5);

    private static final int MAX_VALID = 10_000;
    private static final int MAX_FAILED = 1_000;

    /** The server asks several times about one request, which is then checked and charged only once. */
    private static final Duration FAILURE_MEMORY = Duration.ofMillis(250);

    private record Remembered(JwtVerdict verdict, long revision, Instant at) {
        boolean holds(long presentRevision, Instant now) {
            return revision == presentRevision
                    && (verdict instanceof JwtVerdict.Selects valid
                            ? valid.whyEnded(now).isEmpty()
                            : Duration.between(at, now).abs().compareTo(FAILURE_MEMORY) < 0);
        }
    }

    private final List<IssuerKeys> issuers;
    private final Tokens tokens;
    private final InstantSource clock;
    private final Rate failures;

    /** By the hash of the JWT. There are two maps, so that strangers displace no valid one. */
    private final Map<String, Remembered> valid = Collections.synchronizedMap(BoundedMap.lru(MAX_VALID));

    private final Map<String, Remembered> failed = Collections.synchronizedMap(BoundedMap.fifo(MAX_FAILED));

    /**
     * Begins to fetch the issuers' keys in the background.
     *
     * @param failures is charged for each JWT that selects no token
     * @param environment may name a proxy
     */
    public JwtCallers(
            List<Issuer> issuers,
            Tokens tokens,
            InstantSource clock,
            Rate failures,
            Map<String, String> environment,
            Duration fetchPause) {
        this.issuers = issuers.stream()
                .map(issuer -> new IssuerKeys(issuer, environment, clock, fetchPause))
                .toList();
        this.tokens = tokens;
        this.clock = clock;
        this.failures = failures;
        this.issuers.forEach(IssuerKeys::start);
    }

    /** Whether a bearer token has the three parts of a signed JWT. */
    public static boolean looksLikeJwt(String text) {
        return text.chars().filter(character -> character == '.').count() == 2;
    }

    public List<String> issuerNames() {
        return issuers.stream().map(keys -> keys.issuer().name()).toList();
    }

    /** Judges a JWT. The scope pays if the check fails. */
    public JwtVerdict verdict(String jwt, ResourceScope from) {
        String hash = Tokens.hash(jwt);
        Instant now = clock.instant();
        long revision = tokens.revision();
        Remembered accepted = valid.get(hash);
        if (accepted != null && accepted.holds(revision, now)) {
            return accepted.verdict();
        }
        Remembered refused = failed.get(hash);
        if (refused != null && refused.holds(revision, now)) {
            return refused.verdict();
        }
        // A JWT that was valid is no stranger's, so a flood does not lock it out when the tokens change.
        if (accepted == null && failures.waitNanos(from) > 0) {
            return new JwtVerdict.Postponed("too many JWTs were refused: retry later");
        }
        JwtVerdict verdict = new JwtCheck(issuers, tokens).of(jwt, now);
        if (verdict instanceof JwtVerdict.Selects) {
            valid.put(hash, new Remembered(verdict, revision, now));
        } else {
            valid.remove(hash);
            failed.put(hash, new Remembered(verdict, revision, now));
            var _ = failures.charge(from, 1);
        }
        return verdict;
    }

    /** The part of the issuers whose last fetch has not failed. */
    public Headroom headroom() {
        List<String> failing = issuers.stream()
                .filter(IssuerKeys::isFailing)
                .map(keys -> keys.issuer().name())
                .toList();
        return new Headroom(
                "issuer_keys",
                1 - (double) failing.size() / Math.max(1, issuers.size()),
                failing.isEmpty() ? Headroom.Level.ENOUGH : Headroom.Level.LOW,
                "issuers whose keys cannot be fetched: " + (failing.isEmpty() ? "none" : String.join(", ", failing)),
                "find the reason in the node's log, and repair the issuer or its entry in --rpc-issuers-file");
    }

    @Override
    public void close() {
        issuers.forEach(IssuerKeys::close);
    }
}
