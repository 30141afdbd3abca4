package io.quorate.modules.approvals;

import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.statements.PlainText;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.ChainId;
import java.time.Instant;
import java.util.Locale;

/**
 * Builds the texts that people sign. See approvals.md, Statements. The arguments must be well-formed, or a part could
 * pass for another line. Stateless.
 */
public final class PolicyStatements {
    private static final int MAX_COMMENT_BYTES = 256;

    private PolicyStatements() {}

    /**
     * Returns the comment of a vote.
     *
     * @throws IllegalArgumentException with a sentence for its author, if no statement can show it
     */
    public static String requireComment(String comment) {
        PlainText.requireLine("a comment", comment, 0, MAX_COMMENT_BYTES);
        return comment;
    }

    /** The statement that opens an attempt. */
    public static StatementText opening(ChainId chain, Opening opening) {
        Lines lines = about("opening", chain, opening)
                .add("signer", opening.getSigner())
                .add("deadline", Instant.ofEpochMilli(opening.getDeadline()));
        if (opening.getRequest().getRenewal()) {
            lines.add("renewal", "yes");
        }
        return lines.end();
    }

    /** An approval, a rejection or a withdrawal. */
    public static StatementText vote(ChainId chain, Opening opening, ApprovalsProto.Vote vote) {
        Lines lines = about("vote", chain, opening)
                .add("signer", vote.getSigner())
                .add("number", vote.getNumber())
                .add("vote", vote.getChoice().name().toLowerCase(Locale.ROOT));
        if (!vote.getComment().isEmpty()) {
            lines.add("comment", vote.getComment());
        }
        return lines.end();
    }

    /** The statement by which the opener cancels an attempt. */
    public static StatementText cancellation(ChainId chain, Opening opening) {
        return about("cancellation", chain, opening)
                .add("signer", opening.getSigner())
                .end();
    }

    /**
     * The statement by which a member's owner key lifts a revocation.
     *
     * @param revocation its number, as {@link KeyState} has it, so that the statement cannot lift a later one
     */
    public static StatementText lift(ChainId chain, String policy, String member, VoterKey key, long revocation) {
        return new Lines("lift", chain, policy)
                .add("member", member)
                .add("key", key.fingerprint())
                .add("revocation", revocation)
                .end();
    }

    private static Lines about(String action, ChainId chain, Opening opening) {
        Name name = opening.getId().getName();
        String kind = name.getAmendment() ? "amendment" : "request";
        Lines lines = new Lines(kind + "-" + action, chain, name.getPolicy())
                .add("version", Formats.hex(opening.getVersion()))
                .add(kind, name.getName())
                .add("attempt", opening.getId().getNumber())
                .add("hash", Formats.hex(Openings.hash(opening)));
        if (name.getAmendment()) {
            return lines.add("next-version", Formats.hex(PolicyVersion.hash(opening.getNextVersion())));
        }
        Request request = opening.getRequest();
        for (Subject subject : request.getSubjectsList()) {
            lines.add("subject", "sha256:" + Formats.hex(subject.getSha256()) + " " + subject.getName());
        }
        if (request.hasValidUntil()) {
            lines.add("valid-until", Instant.ofEpochMilli(request.getValidUntil()));
        }
        return lines;
    }

    private static final class Lines {
        private final StringBuilder text = new StringBuilder();

        Lines(String type, ChainId chain, String policy) {
            text.append("quorate-").append(type).append("-v1\n");
            add("chain", chain.hash().toHex()).add("policy", policy);
        }

        Lines add(String name, Object content) {
            text.append(name).append(": ").append(content).append('\n');
            return this;
        }

        StatementText end() {
            String whole = text.toString();
            return () -> whole;
        }
    }
}
