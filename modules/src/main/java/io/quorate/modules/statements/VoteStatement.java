package io.quorate.modules.statements;

import io.quorate.chain.module.Names;
import io.quorate.chain.module.Table;
import io.quorate.protocol.types.ChainId;
import java.time.Instant;
import java.util.Optional;

/**
 * The text that an approver signs to vote, or to withdraw a vote (approvals.md, Statements). The constructor throws {@link
 * IllegalArgumentException} if a part is malformed. Immutable.
 *
 * @param decision the decision's full topic
 * @param voter the instance's full name
 * @param value what the vote is for; empty in a withdrawal
 * @param comment the empty string if there is none
 */
public record VoteStatement(
        ChainId chain, String decision, Request request, String voter, Optional<String> value, String comment)
        implements StatementText {
    /** Maximum length of a comment, and of a value, in bytes of UTF-8. */
    public static final int MAX_TEXT_BYTES = 256;

    public VoteStatement {
        requireTopic(decision);
        Names.requireFull("a voter", voter);
        value.ifPresent(VoteStatement::requireValue);
        requireComment(comment);
    }

    public static VoteStatement vote(
            ChainId chain, String decision, Request request, String voter, String value, String comment) {
        return new VoteStatement(chain, decision, request, voter, Optional.of(value), comment);
    }

    public static VoteStatement withdrawal(
            ChainId chain, String decision, Request request, String voter, String comment) {
        return new VoteStatement(chain, decision, request, voter, Optional.empty(), comment);
    }

    /** Returns the topic, or throws IllegalArgumentException if no statement can show it. */
    public static String requireTopic(String topic) {
        PlainText.requireLine("the topic of a signed decision", topic, 1, Table.MAX_KEY_BYTES);
        return topic;
    }

    /** Returns the value, or throws IllegalArgumentException if no statement can show it. */
    public static String requireValue(String value) {
        PlainText.requireLine("the value of a signed vote", value, 1, MAX_TEXT_BYTES);
        return value;
    }

    /** Returns the comment, or throws IllegalArgumentException if no statement can show it. */
    public static String requireComment(String comment) {
        PlainText.requireLine("a comment", comment, 0, MAX_TEXT_BYTES);
        return comment;
    }

    @Override
    public String text() {
        StringBuilder text = new StringBuilder(value.isPresent() ? "quorate-vote-v1\n" : "quorate-withdrawal-v1\n");
        line(text, "chain", chain.hash().toHex());
        line(text, "decision", decision);
        line(text, "request", request.hash().toHex());
        request.subjects().forEach(subject -> line(text, "subject", subject.toString()));
        request.validUntil()
                .ifPresent(end -> line(
                        text, "valid-until", Instant.ofEpochMilli(end.millis()).toString()));
        line(text, "voter", voter);
        value.ifPresent(chosen -> line(text, "value", chosen));
        if (!comment.isEmpty()) {
            line(text, "comment", comment);
        }
        return text.toString();
    }

    private static void line(StringBuilder text, String name, String content) {
        text.append(name).append(": ").append(content).append('\n');
    }
}
