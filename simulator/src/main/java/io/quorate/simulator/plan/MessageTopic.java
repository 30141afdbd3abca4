package io.quorate.simulator.plan;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.VoteKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The messages that a rule is about, such as {@code own proposal} or {@code nullify}.
 *
 * @param kind empty for messages of every kind
 * @param vote present for the votes of one kind
 */
public record MessageTopic(Origin origin, Optional<MessageKind> kind, Optional<VoteKind> vote) {
    /** Every message, each kind of message, and each kind of vote. */
    public static final List<MessageTopic> ALL = Stream.of(
                    Stream.of(new MessageTopic(Origin.ANY, Optional.empty(), Optional.empty())),
                    Stream.of(MessageKind.values())
                            .map(kind -> new MessageTopic(Origin.ANY, Optional.of(kind), Optional.empty())),
                    Stream.of(VoteKind.values())
                            .map(vote ->
                                    new MessageTopic(Origin.ANY, Optional.of(MessageKind.VOTE), Optional.of(vote))))
            .flatMap(topics -> topics)
            .toList();

    /** Where a message comes from. */
    public enum Origin {
        ANY,
        /** It carries a vote of the attacker. In a rule that sends, the attacker makes the message itself. */
        OWN,
        /** It carries no vote of the attacker. */
        FOREIGN,
        /** The attacker has seen it at some time. Only a rule that sends can have this origin. */
        OLD
    }

    static MessageTopic read(Words words) {
        Origin origin = Stream.of(Origin.values())
                .filter(each -> words.skip(Words.of(each)))
                .findFirst()
                .orElse(Origin.ANY);
        return words.oneOf(ALL, MessageTopic::noun).from(origin);
    }

    /** The same kind of messages with another origin. */
    public MessageTopic from(Origin other) {
        return new MessageTopic(other, kind, vote);
    }

    /** Returns whether a message belongs to this topic, given whether it carries a vote of the attacker. */
    public boolean includes(Message message, boolean isOwn) {
        return origin != (isOwn ? Origin.FOREIGN : Origin.OWN)
                && kind.orElse(message.kind()) == message.kind()
                && (vote.isEmpty()
                        || vote.equals(
                                message.carriedVote().map(cast -> cast.subject().kind())));
    }

    private String noun() {
        return vote.map(Words::of).or(() -> kind.map(Words::of)).orElse("message");
    }

    /** Describes one such message. */
    String describe() {
        String noun = kind.isPresent() && kind.get() == MessageKind.TRANSACTIONS
                ? "message of transactions"
                : noun().replace('-', ' ');
        return switch (origin) {
            case ANY -> noun;
            case OWN -> noun + " of its own";
            case FOREIGN -> noun + " of another validator";
            case OLD -> noun + " from the past";
        };
    }

    @Override
    public String toString() {
        return origin == Origin.ANY ? noun() : Words.of(origin) + " " + noun();
    }
}
