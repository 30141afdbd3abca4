package io.quorate.node.rpc.access;

import io.quorate.api.text.QuotedName;
import io.quorate.chain.module.Names;
import io.quorate.modules.ModuleCatalogue;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a caller may do. Every caller may read everything but plain text, unless its rights are {@linkplain #isLimitedToLogs limited to logs}.
 *
 * @param token the caller's token, which may cease to be valid while its calls wait; empty if it sent none
 * @param scopes each is {@code read}, {@code read:LOG}, {@code relay}, {@code submit}, {@code vote:INSTANCE}, {@code write:INSTANCE},
 *     {@code append:INSTANCE:LOG}, {@code call:INSTANCE:MODULE}, {@code attest:@NAME} or {@code admin}
 */
public record Rights(Optional<Tokens.Entry> token, Set<String> scopes) {
    static final String READ_LOG = Scope.READ.label() + ":";
    private static final String VOTE_AS = Scope.VOTE.label() + ":";
    static final String WRITE_AS = Scope.WRITE.label() + ":";
    static final String APPEND_AS = Scope.APPEND.label() + ":";
    static final String CALL_AS = Scope.CALL.label() + ":";
    static final String ATTEST_FOR = Scope.ATTEST.label() + ":";

    /** It excludes the forms that {@link TokenDirectory} migrates. */
    private static final Pattern SYNTAX =
            Pattern.compile(("read|relay|submit|admin|(vote|write):(?!write:|attest:)[!-~]+"
                            + "|read:L|append:N/N:L|call:N/N:N|attest:@N")
                    .replace("L", "((N/|@)N|N/\\+[\\w.-]{1,63})")
                    .replace("N", "[\\w.-]{1,64}"));

    /** Of a caller without a token at a public node. */
    public static final Rights PUBLIC = new Rights(Optional.empty(), Set.of(Scope.SUBMIT.label()));

    /** Of a caller without a token on the machine of a development chain's node. */
    public static final Rights DEVELOPER = new Rights(Optional.empty(), Set.of(Scope.ADMIN.label()));

    /** @throws IllegalArgumentException if there is no scope, an unknown one, or more than one way to write */
    public Rights {
        scopes = Collections.unmodifiableSet(new HashSet<>(scopes));
        if (scopes.isEmpty()) {
            throw new IllegalArgumentException("a token needs a scope");
        }
        for (String scope : scopes) {
            if (!SYNTAX.matcher(scope).matches()) {
                throw new IllegalArgumentException("\"" + QuotedName.shown(scope)
                        + "\" is not a scope: expected read, read:LOG, relay, submit, vote:INSTANCE, write:INSTANCE, append:LOG, call:MODULE, attest:@NAME or admin"
                        + (isForLog(scope)
                                ? ", where LOG is NAME, MEMBER/NAME, or @NAME for a shared log, and the NAME of a private log begins with +"
                                : ""));
            }
        }
        // These govern, stake, or have scopes of their own, with limits that a call would bypass.
        targets(CALL_AS, scopes).filter(ModuleCatalogue::isReserved).findFirst().ifPresent(module -> {
            throw new IllegalArgumentException("call:MODULE is for modules that a network has added, and " + module
                    + " is part of Quorate: choose another scope");
        });
        if (anyBeginsWith(scopes, WRITE_AS) && anyBeginsWith(scopes, APPEND_AS)) {
            throw new IllegalArgumentException(
                    "write:INSTANCE allows more than the logs that append:LOG names: give only one of the two");
        }
        if (after(READ_LOG, scopes).anyMatch(log -> !isPrivate(log))
                && !scopes.stream().allMatch(Rights::isForLog)) {
            throw new IllegalArgumentException(
                    "read:LOG limits a token only together with read:LOG and append:LOG, because every other scope reads all logs: leave one of them out");
        }
        if (targets(CALL_AS, scopes).anyMatch("log"::equals)
                && Stream.concat(after(READ_LOG, scopes), targets(APPEND_AS, scopes))
                        .anyMatch(Rights::isPrivate)) {
            throw new IllegalArgumentException(
                    "a token that names a private log appends only to the logs that it names, and call:log allows more: leave that out");
        }
        if (writers(scopes).distinct().count() > 1) {
            throw new IllegalArgumentException("a token can write as only one instance: create a token for each");
        }
    }

    /** Whether a scope names a log that it reads, or appends to. */
    public static boolean isForLog(String scope) {
        return scope.startsWith(READ_LOG) || scope.startsWith(APPEND_AS);
    }

    private static boolean isPrivate(String log) {
        return Names.local(log).startsWith("+");
    }

    /** Whether the caller reads only the logs that it names, and what proves them. */
    public boolean isLimitedToLogs() {
        return scopes.stream().allMatch(Rights::isForLog);
    }

    /** The full names of the logs that the caller's scopes for reads and appends name, in order. */
    public List<String> namedLogs() {
        return Stream.concat(after(READ_LOG, scopes), targets(APPEND_AS, scopes))
                .distinct()
                .sorted()
                .toList();
    }

    boolean namesPrivateLog() {
        return namedLogs().stream().anyMatch(Rights::isPrivate);
    }

    /** The scope that the caller lacks to read a log as it is stored, if any. */
    public Optional<String> missingToRead(String log) {
        return isLimitedToLogs() ? missingToDecrypt(log) : Optional.empty();
    }

    /** The scope that the caller lacks to get the plain text of a private log, if any. */
    public Optional<String> missingToDecrypt(String log) {
        return has(Scope.ADMIN) || namedLogs().contains(log) ? Optional.empty() : Optional.of(READ_LOG + log);
    }

    /** These rights or, if the token's scopes have changed since, its present ones. */
    public Rights current() {
        return token.map(Tokens.Entry::rights).orElse(this);
    }

    /** The scope that allows votes as this instance. */
    public static String voteAs(String instance) {
        return VOTE_AS + instance;
    }

    /**
     * A scope with the full names of its instance and its log, if it names them.
     *
     * @param token the token's name, which is also that of its instance if a scope for appends or calls names none
     */
    public static String completed(String scope, String token, UnaryOperator<String> fullName) {
        if (namesTarget(scope)) {
            String kind = scope.substring(0, scope.indexOf(':') + 1);
            String names = scope.substring(kind.length());
            int colon = names.indexOf(':');
            String instance = fullName.apply(colon < 0 ? token : names.substring(0, colon));
            String target = names.substring(colon + 1);
            boolean isComplete = kind.equals(CALL_AS) || target.startsWith("@");
            return kind + instance + ":" + (isComplete ? target : Names.complete(Names.member(instance), target));
        }
        if (Stream.of(VOTE_AS, WRITE_AS, READ_LOG).noneMatch(scope::startsWith) || scope.startsWith(READ_LOG + "@")) {
            return scope;
        }
        int name = scope.indexOf(':') + 1;
        return name == scope.length() ? scope : scope.substring(0, name) + fullName.apply(scope.substring(name));
    }

    /** Whether a scope names a log or a module, and so has an instance even if it names none. */
    public static boolean namesTarget(String scope) {
        return scope.startsWith(APPEND_AS) || scope.startsWith(CALL_AS);
    }

    /** The instance that the caller's scopes for writes, appends or calls name, if it has any. */
    public Optional<String> writer() {
        return writers(scopes).findAny();
    }

    private static Stream<String> writers(Set<String> scopes) {
        return Stream.concat(
                after(WRITE_AS, scopes),
                Stream.concat(after(APPEND_AS, scopes), after(CALL_AS, scopes))
                        .map(names -> names.substring(0, names.indexOf(':'))));
    }

    /** The full names of the logs that the caller's scopes for appends name, in order. */
    public List<String> logs() {
        return targets(APPEND_AS, scopes).toList();
    }

    /** The modules that the caller's scopes for calls name, in order. */
    public List<String> modules() {
        return targets(CALL_AS, scopes).toList();
    }

    private static Stream<String> targets(String kind, Set<String> scopes) {
        return after(kind, scopes)
                .map(names -> names.substring(names.indexOf(':') + 1))
                .sorted();
    }

    private static Stream<String> after(String kind, Set<String> scopes) {
        return scopes.stream().filter(scope -> scope.startsWith(kind)).map(scope -> scope.substring(kind.length()));
    }

    private static boolean anyBeginsWith(Set<String> scopes, String kind) {
        return after(kind, scopes).findAny().isPresent();
    }

    /** Whether the caller has this scope; if the scope takes a name, then with any name. */
    public boolean has(Scope scope) {
        return switch (scope) {
            case READ -> true;
            case RELAY -> scopes.contains(scope.label()) || has(Scope.SUBMIT);
            case VOTE -> has(Scope.ADMIN) || anyBeginsWith(scopes, VOTE_AS);
            case APPEND -> has(Scope.WRITE) || anyBeginsWith(scopes, APPEND_AS);
            case WRITE -> has(Scope.ADMIN) || anyBeginsWith(scopes, WRITE_AS);
            case CALL -> has(Scope.ADMIN) || anyBeginsWith(scopes, CALL_AS);
            case ATTEST -> has(Scope.ADMIN) || anyBeginsWith(scopes, ATTEST_FOR);
            case SUBMIT, ADMIN -> scopes.contains(scope.label()) || scopes.contains(Scope.ADMIN.label());
        };
    }

    /**
     * The scope that the caller lacks to act as all these instances, if any. A call that names no instance does not act
     * as one, and so needs {@code admin}.
     *
     * @param instances full names
     */
    public Optional<String> missingToVoteAs(Collection<String> instances) {
        if (has(Scope.ADMIN)) {
            return Optional.empty();
        }
        List<String> needed = instances.isEmpty()
                ? List.of(Scope.ADMIN.label())
                : instances.stream().map(Rights::voteAs).toList();
        return needed.stream().filter(scope -> !scopes.contains(scope)).findFirst();
    }

    /** The scope that the caller lacks to append to a log, given by its full name, if any. Prefixes are not checked. A token that names a private log
     * appends only where it says, so that a misspelt name publishes nothing. */
    public Optional<String> missingToAppend(String log) {
        boolean writesAnyLog = has(isPrivate(log) ? Scope.ADMIN : Scope.WRITE) && !namesPrivateLog();
        return writesAnyLog || logs().contains(log) ? Optional.empty() : Optional.of(APPEND_AS + log);
    }

    /** The scope that the caller lacks to have the node sign a call of a module, if any. */
    public Optional<String> missingToCall(String module) {
        return has(Scope.ADMIN) || modules().contains(module) ? Optional.empty() : Optional.of(CALL_AS + module);
    }

    /** The scope that the caller lacks to attest for a name, if any. */
    public Optional<String> missingToAttest(String name) {
        return has(Scope.ADMIN) || scopes.contains(ATTEST_FOR + name)
                ? Optional.empty()
                : Optional.of(ATTEST_FOR + name);
    }
}
