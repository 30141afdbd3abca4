package io.quorate.modules.log;

import io.quorate.modules.proto.LogProto.Entry;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of producers (log.md, Producers). A program chooses that of a <i>named</i> one. That of a <i>temporary</i> one is {@code
 * auto:DEADLINE:RANDOM}, with the last second in which it can begin, and its entries have the ids {@code PRODUCER-NUMBER}.
 */
public final class ProducerNames {
    public static final int MAX_LENGTH = 256;

    /** The length of a session, in bytes. */
    public static final int SESSION_BYTES = 16;

    /** For how long a temporary producer is kept at least, from its last batch on. Its deadline is at most so far ahead. */
    public static final Duration LIFETIME = Duration.ofHours(24);

    private static final Pattern NAMED = Pattern.compile("[A-Za-z0-9._-]{1," + MAX_LENGTH + "}");
    private static final String AUTO = "auto:";
    private static final String TEMPORARY_FORM = AUTO + "([0-9]{1,12}):[A-Za-z0-9_-]{16}";
    private static final Pattern TEMPORARY = Pattern.compile(TEMPORARY_FORM);
    private static final Pattern ID = Pattern.compile("(" + TEMPORARY_FORM + ")-([1-9][0-9]{0,17})");

    private ProducerNames() {}

    /** An entry of a temporary producer. */
    public record Numbered(String producer, long sequence) {
        /** The id by which callers know the entry. */
        public String id() {
            return producer + "-" + sequence;
        }
    }

    /**
     * A new name of a temporary producer. Its deadline suits a chain whose time differs from {@code nowMillis} by less than half the lifetime.
     *
     * @param random 12 random bytes
     */
    public static String temporary(long nowMillis, byte[] random) {
        return AUTO + (nowMillis + LIFETIME.toMillis() / 2) / 1_000 + ":"
                + Base64.getUrlEncoder().encodeToString(random);
    }

    /** Whether a well-formed name is that of a temporary producer. */
    public static boolean isTemporary(String producer) {
        return producer.startsWith(AUTO);
    }

    /** The last block time at which a producer can begin; empty unless the name is that of a temporary one. */
    public static OptionalLong deadline(String producer) {
        Matcher name = TEMPORARY.matcher(producer);
        return name.matches() ? OptionalLong.of(Long.parseLong(name.group(1)) * 1_000) : OptionalLong.empty();
    }

    /** The entry of a temporary producer that an id names; empty for any other id. */
    public static Optional<Numbered> parseId(String id) {
        if (!isTemporary(id)) {
            return Optional.empty();
        }
        Matcher parts = ID.matcher(id);
        return parts.matches()
                ? Optional.of(new Numbered(parts.group(1), Long.parseLong(parts.group(3))))
                : Optional.empty();
    }

    /** The id by which callers know an entry; empty if it has none. */
    public static Optional<String> idOf(Entry entry) {
        return isTemporary(entry.getProducer())
                ? Optional.of(new Numbered(entry.getProducer(), entry.getSequence()).id())
                : Optional.of(entry.getId()).filter(id -> !id.isEmpty());
    }

    /**
     * Returns a name that a program has chosen.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static String requireNamed(String producer) {
        if (!NAMED.matcher(producer).matches()) {
            throw new IllegalArgumentException("the name of a producer is 1 to " + MAX_LENGTH
                    + " of the characters A-Z, a-z, 0-9, '.', '_' and '-'");
        }
        return producer;
    }
}
