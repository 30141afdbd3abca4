package io.quorate.node.health;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The kinds of {@link Finding}, most important first. Each is explained in findings.md. Their labels appear in RPC and
 * in the metrics, so none may be renamed.
 */
public enum FindingCode {
    TOMBSTONED(Severity.CRITICAL, Fails.HEALTH, "This validator is jailed permanently"),
    EXPELLED(Severity.CRITICAL, Fails.HEALTH, "This validator's member was expelled"),
    JAILED(Severity.CRITICAL, Fails.HEALTH, "This validator is jailed"),
    SILENCED(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    WRONG_KEY(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    SIGNER(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    DISK_STALL(Severity.CRITICAL, Fails.BOTH, "This node's disk has stalled"),
    STUCK(Severity.CRITICAL, Fails.NONE, "This node is stuck in a module"),
    UPGRADE(Severity.CRITICAL, Fails.BOTH, "This node needs an upgrade"),
    LEFT_BEHIND(Severity.CRITICAL, Fails.BOTH, "This node is left behind"),
    VOTING_OFF(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    REFUSED(Severity.CRITICAL, Fails.NONE, "Peers refuse this node"),
    NO_QUORUM(Severity.CRITICAL, Fails.BOTH, "No quorum is in reach of this node"),
    STALLED(Severity.CRITICAL, Fails.BOTH, "Finality has stalled"),
    DAMAGED(Severity.CRITICAL, Fails.HEALTH, "This node's database is damaged"),
    OWNER_KEY(Severity.CRITICAL),
    STOPPED(Severity.WARNING, Fails.BOTH, "This node is stopped"),
    BEHIND(Severity.WARNING, Fails.BOTH, "This node is behind"),
    CATCHING_UP(Severity.WARNING, Fails.READY, "This node is catching up"),
    STARTING(Severity.WARNING, Fails.BOTH, "This node has just started"),
    DELAYED(Severity.WARNING, Fails.NONE, "Finality is delayed"),
    STARVED(Severity.WARNING, Fails.NONE, "Finalizing blocks, but leaving some leaders or transactions out"),
    LEFT(Severity.WARNING, Fails.NONE, "This validator has left the set"),
    NOT_JOINED(Severity.WARNING, Fails.NONE, "This validator has not joined the set"),
    NEXT_KEY(Severity.WARNING, Fails.NONE, "This validator lacks its next key"),
    LACKS_BLOCK(Severity.WARNING),
    MEMBER(Severity.WARNING),
    EXHAUSTED(Severity.WARNING),
    CLONE(Severity.WARNING),
    TOLERANCE(Severity.WARNING),
    REMOVED(Severity.WARNING),
    BANNED(Severity.WARNING),
    PEER_KEY(Severity.WARNING),
    MISSING(Severity.WARNING),
    SILENT(Severity.WARNING),
    FLOODING(Severity.WARNING),
    FAULTY(Severity.WARNING),
    THROTTLED(Severity.WARNING),
    COSTLY(Severity.WARNING),
    UPLINK(Severity.WARNING),
    DELTA(Severity.WARNING),
    MODULE(Severity.WARNING),
    ISOLATED(Severity.WARNING),
    CLOCK(Severity.WARNING),
    LOW(Severity.WARNING),
    DISK(Severity.WARNING),
    CERTIFICATE(Severity.WARNING),
    UNMETERED(Severity.WARNING),
    /** Stands for the warnings of applications, each of which has its own {@linkplain Finding#label label}. */
    APPLICATION(Severity.WARNING),
    GENESIS(Severity.INFO, Fails.READY, "The chain has not begun yet"),
    KEY_CHECK(Severity.INFO, Fails.READY, ""),
    JOINING(Severity.INFO),
    LEAVING(Severity.INFO),
    DECLINED(Severity.INFO),
    INACTIVE(Severity.INFO);

    private enum Severity {
        CRITICAL,
        WARNING,
        INFO
    }

    /** The probes that fail. Nothing fails {@code /live}, because a restart repairs none of these. */
    private enum Fails {
        NONE,
        HEALTH,
        READY,
        BOTH
    }

    private final Severity severity;
    private final Fails fails;
    private final String headline;

    FindingCode(Severity severity) {
        this(severity, Fails.NONE, "");
    }

    FindingCode(Severity severity, Fails fails, String headline) {
        this.severity = severity;
        this.fails = fails;
        this.headline = headline;
    }

    /** The codes that are labels too: all but {@link #APPLICATION}. */
    public static Set<FindingCode> ofPlatform() {
        return EnumSet.complementOf(EnumSet.of(APPLICATION));
    }

    /** The code as users see it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** One of {@code critical}, {@code warning} and {@code info}. */
    public String level() {
        return severity.name().toLowerCase(Locale.ROOT);
    }

    /** Whether the operator need not act. */
    public boolean isInfo() {
        return severity == Severity.INFO;
    }

    boolean failsHealth() {
        return fails == Fails.HEALTH || fails == Fails.BOTH;
    }

    boolean failsReadiness() {
        return fails == Fails.READY || fails == Fails.BOTH;
    }

    /** Present if the finding describes the node as a whole. */
    Optional<String> headline() {
        return headline.isEmpty() ? Optional.empty() : Optional.of(headline);
    }

    /** A finding of this kind for which there is nothing to do. */
    public Finding found(String text) {
        return new Finding(this, text, Optional.empty());
    }

    Finding found(String text, String remedy) {
        return new Finding(this, text, Optional.of(remedy));
    }
}
