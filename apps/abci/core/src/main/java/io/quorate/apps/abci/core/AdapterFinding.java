package io.quorate.apps.abci.core;

import java.util.Locale;
import java.util.Optional;

/**
 * One thing that an adapter tells its operator.
 *
 * @param text one line, without addresses or paths
 * @param entry the index of the entry at which the application was lost, if it was working on one
 */
public record AdapterFinding(Code code, String text, Optional<Long> entry) {
    public AdapterFinding(Code code, String text) {
        this(code, text, Optional.empty());
    }

    /** What the operator can do, for an adapter on this log. */
    public String remedy(String log) {
        return code.remedy
                + entry.map(index -> ". If every copy fails at this entry, propose to skip it with quorate log share "
                                + log + " --skip " + index)
                        .orElse("");
    }

    /** What a finding means for the adapter's users. */
    public enum Impact {
        /** The adapter serves nothing until the application restarts. It is neither healthy nor ready. */
        STOPPED,
        /** Its answers may be old, or it takes no transactions. It is not ready. */
        NOT_READY,
        WARNING
    }

    /** The kinds of findings, the most important first. */
    public enum Code {
        DIVERGED(
                Impact.STOPPED,
                "check that the application and its genesis file are those of the other members, then"
                        + " restart the application with a backup of its data, or with none"),
        SKIPPED_ENTRY(
                Impact.STOPPED, "restart the application with its data of that height or an earlier one, or with none"),
        DATA_MISMATCH(
                Impact.STOPPED, "check --log, --genesis and --base-path, or restart the application without its data"),
        LOG_TRIMMED(Impact.STOPPED, "copy the application's and the adapter's data from another member"),
        APPLICATION_FAULT(Impact.STOPPED, "correct the application, and restart it"),
        RESTART_REQUIRED(Impact.STOPPED, "restart the application while the adapter runs"),
        APPLICATION_LOST(Impact.STOPPED, "read the application's log, and start it unless the adapter runs it"),
        NODE_UNAVAILABLE(Impact.NOT_READY, "see the adapter's log, and run quorate diagnose for its node"),
        CATCHING_UP(Impact.NOT_READY, "wait, or use another member's adapter"),
        LAG(Impact.NOT_READY, "check the application's log and the load of its machine"),
        APPEND_FAILED(Impact.WARNING, "see the adapter's log, and run quorate diagnose for its node"),
        ATTEST_FAILED(Impact.WARNING, "see the adapter's log, and run quorate diagnose for its node"),
        MEMBER_DIVERGED(Impact.WARNING, "ask that member's operator to recover its copy"),
        VOTE_EXTENSIONS(Impact.WARNING, "disable them, unless the application works without them");

        private final Impact impact;
        private final String remedy;

        Code(Impact impact, String remedy) {
            this.impact = impact;
            this.remedy = remedy;
        }

        /** The code as users see it. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        public Impact impact() {
            return impact;
        }
    }
}
