package io.quorate.modules.log;

import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;

/** The names of logs: {@code member/name} for a member's own log, {@code member/+name} if that is private, and {@code @name} for a shared one (log.md, Logs). */
public final class LogNames {
    /** Maximum length of a full name. */
    public static final int MAX_LENGTH = 2 * Identifiers.MAX_LENGTH + 1;

    private static final String PRIVATE_MARK = "+";

    private LogNames() {}

    /** Whether a name, which may be short, is that of a private log. */
    public static boolean isPrivate(String log) {
        return Names.local(log).startsWith(PRIVATE_MARK);
    }

    /** The full name of an own log that differs from this one only by the mark of privacy.  */
    public static String twin(String log) {
        String name = Names.local(log);
        return Names.of(Names.member(log).orElseThrow(), isPrivate(log) ? name.substring(1) : PRIVATE_MARK + name);
    }

    public static boolean isShared(String log) {
        return log.startsWith("@");
    }

    /**
     * The name that a member's key must be allowed to write in order to change a log, in version 2. Within the member's namespace,
     * every log that is not its own begins with {@code @}.
     */
    public static String permission(String member, String log) {
        if (isShared(log)) {
            return Names.of(member, log);
        }
        return isOwnedBy(member, log) ? log : Names.of(member, "@" + log);
    }

    /**
     * Whether a key's prefix has the form of a shared log's name. By the chain's rules, {@code @orders} also matches
     * {@code @orders2/NAME}, which is the {@linkplain #permission permission} for a log of the member {@code orders2}.
     */
    public static boolean isPrefixOfSharedLogs(String prefix) {
        return isShared(prefix) && prefix.length() > 1 && !prefix.contains("/");
    }

    static boolean isOwnedBy(String member, String log) {
        return log.startsWith(member + "/");
    }

    /** Whether a name still lacks its member. */
    public static boolean isShort(String log) {
        return !isShared(log) && Names.member(log).isEmpty();
    }

    /**
     * Returns the full name of a log.
     *
     * @throws IllegalArgumentException if it is short or malformed
     */
    public static String require(String log) {
        if (isShort(log)) {
            throw new IllegalArgumentException("the full name of a log is MEMBER/NAME, or @NAME for a shared log");
        }
        if (isShared(log)) {
            Identifiers.require("the name of a shared log, after the @,", log.substring(1));
            return log;
        }
        if (!isPrivate(log)) {
            return Names.requireFull("a log", log);
        }
        Names.requireFull("a private log, after the +,", twin(log));
        if (Names.local(log).length() > Identifiers.MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "the name of a private log has at most " + Identifiers.MAX_LENGTH + " characters with its +");
        }
        return log;
    }

    /** Like {@link #require}, for a call that cannot name a private log. */
    static String requirePlain(String log) {
        if (isPrivate(require(log))) {
            throw new IllegalArgumentException(
                    log
                            + " is the name of a private log, which needs version 3 of the module and the methods of a reader's node");
        }
        return log;
    }
}
