package io.quorate.node.rpc.access;

import io.quorate.api.text.QuotedName;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * What a caller may do. Every caller that has rights may read.
 *
 * @param token the caller's token, which may cease to be valid while its calls wait; empty if it sent none
 * @param scopes each is {@code read}, {@code relay}, {@code submit}, {@code vote:INSTANCE}, {@code write:INSTANCE},
 *     {@code attest:@NAME} or {@code admin}
 */
public record Rights(Optional<Tokens.Entry> token, Set<String> scopes) {
    private static final String VOTE_AS = Scope.VOTE.label() + ":";
    static final String WRITE_AS = Scope.WRITE.label() + ":";
    static final String ATTEST_FOR = Scope.ATTEST.label() + ":";

    /** It excludes the forms in which {@link TokenDirectory} stores the scopes for writes and attestations. */
    private static final Pattern SYNTAX =
            Pattern.compile("read|relay|submit|admin|(vote|write):(?!write:|attest:)[!-~]+|attest:@[\\w.-]{1,64}");

    /** Of a caller without a token at a public node. */
    public static final Rights PUBLIC = new Rights(Optional.empty(), Set.of(Scope.SUBMIT.label()));

    /** Of a caller without a token on the machine of a development chain's node. */
    public static final Rights DEVELOPER = new Rights(Optional.empty(), Set.of(Scope.ADMIN.label()));

    /** @throws IllegalArgumentException if there is no scope, an unknown one, or more than one for writes */
    public Rights {
        scopes = Collections.unmodifiableSet(new HashSet<>(scopes));
        if (scopes.isEmpty()) {
            throw new IllegalArgumentException("a token needs a scope");
        }
        for (String scope : scopes) {
            if (!SYNTAX.matcher(scope).matches()) {
                throw new IllegalArgumentException(
                        "\"" + QuotedName.shown(scope)
                                + "\" is not a scope: expected read, relay, submit, vote:INSTANCE, write:INSTANCE, attest:@NAME or admin");
            }
        }
        if (scopes.stream().filter(scope -> scope.startsWith(WRITE_AS)).count() > 1) {
            throw new IllegalArgumentException("a token can write as only one instance: create a token for each");
        }
    }

    /** The scope that allows votes as this instance. */
    public static String voteAs(String instance) {
        return VOTE_AS + instance;
    }

    /** A scope with the full name of its instance, if it names one. */
    public static String completed(String scope, UnaryOperator<String> fullName) {
        if (!scope.startsWith(VOTE_AS) && !scope.startsWith(WRITE_AS)) {
            return scope;
        }
        int name = scope.indexOf(':') + 1;
        return name == scope.length() ? scope : scope.substring(0, name) + fullName.apply(scope.substring(name));
    }

    /** The instance that the caller's scope for writes names, if it has one. */
    public Optional<String> writer() {
        return scopes.stream()
                .filter(scope -> scope.startsWith(WRITE_AS))
                .map(scope -> scope.substring(WRITE_AS.length()))
                .findAny();
    }

    /** Whether the caller has this scope; if the scope takes a name, then with any name. */
    public boolean has(Scope scope) {
        return switch (scope) {
            case READ -> true;
            case RELAY -> scopes.contains(scope.label()) || has(Scope.SUBMIT);
            case VOTE -> has(Scope.ADMIN) || scopes.stream().anyMatch(each -> each.startsWith(VOTE_AS));
            case WRITE -> has(Scope.ADMIN) || writer().isPresent();
            case ATTEST -> has(Scope.ADMIN) || scopes.stream().anyMatch(each -> each.startsWith(ATTEST_FOR));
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

    /** The scope that the caller lacks to attest for a name, if any. */
    public Optional<String> missingToAttest(String name) {
        return has(Scope.ADMIN) || scopes.contains(ATTEST_FOR + name)
                ? Optional.empty()
                : Optional.of(ATTEST_FOR + name);
    }
}
