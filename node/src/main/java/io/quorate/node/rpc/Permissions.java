package io.quorate.node.rpc;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.QuotedName;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.access.Tokens;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Checks a call against its caller's scopes, before its method runs (rpc-access.md, Scopes).
 *
 * @param fullName completes the name of an instance, as the methods do
 */
public record Permissions(UnaryOperator<String> fullName, InstantSource clock) {
    /** The member by which a method of {@link Scope#VOTE} names an instance, at any depth of its arguments. */
    private static final String INSTANCE = "instanceId";

    /** Needs no arguments, so that a caller without the scope cannot make the node check them. */
    void checkScope(RpcMethod method, Rights rights) throws RpcException {
        if (!rights.has(method.scope())) {
            throw denied(method.name(), rights, scopeOf(method));
        }
        if (method.scope() == Scope.READ) {
            if (!method.forLogTokens()) {
                requireUnlimited(method.name(), rights);
            }
            return;
        }
        // The token was valid when the request arrived, but a call may have waited since, in a queue or in its batch.
        Optional<Tokens.Invalid> ended = rights.token().flatMap(token -> token.whyInvalid(clock.instant()));
        if (ended.isPresent()) {
            throw denied(method.name(), scopeOf(method), ", but " + ended.get().withAdvice());
        }
    }

    private static String scopeOf(RpcMethod method) {
        Scope scope = method.scope();
        return switch (scope) {
            case VOTE, WRITE -> scope.label() + ":INSTANCE";
            case APPEND -> scope.label() + ":LOG";
            case CALL -> scope.label() + ":MODULE";
            case ATTEST -> scope.label() + ":@NAME";
            case READ, RELAY, SUBMIT, ADMIN -> scope.label();
        };
    }

    void checkInstances(RpcMethod method, Arguments call) throws RpcException {
        Rights rights = call.caller().rights();
        if (method.scope() == Scope.VOTE && !rights.has(Scope.ADMIN)) {
            List<String> instances = call.values().findValuesAsString(INSTANCE);
            Optional<String> missing =
                    rights.missingToVoteAs(instances.stream().map(fullName).toList());
            if (missing.isPresent()) {
                throw denied(method.name(), rights, QuotedName.shown(missing.get()));
            }
        }
    }

    /** Refuses a caller whose token is limited to logs. */
    public static void requireUnlimited(String method, Rights rights) throws RpcException {
        if (rights.isLimitedToLogs()) {
            throw denied(method, rights, Scope.READ.label());
        }
    }

    /** Refuses a caller that lacks a scope. */
    public static void requireNone(String method, Rights rights, Optional<String> missing) throws RpcException {
        if (missing.isPresent()) {
            throw denied(method, rights, missing.get());
        }
    }

    /** The error for a caller that lacks a scope. */
    public static RpcException denied(String method, Rights rights, String scope) {
        String advice = rights.token()
                .map(token ->
                        ", which token \"" + token.name() + "\" lacks: ask the node's operator for one that has it")
                .orElse(": send a bearer token that has it (--rpc-token-file)");
        return denied(method, scope, advice);
    }

    private static RpcException denied(String method, String scope, String advice) {
        return RpcError.of(
                        ErrorCode.PERMISSION_DENIED,
                        "permission denied: " + method + " requires the scope " + scope + advice)
                .with("scope", scope)
                .asException();
    }
}
