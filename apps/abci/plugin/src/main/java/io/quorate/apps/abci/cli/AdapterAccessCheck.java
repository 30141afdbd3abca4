package io.quorate.apps.abci.cli;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.AccessException;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Asks the node at the start whether the adapter may use its log. */
record AdapterAccessCheck(RpcClient node, String log) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * Changes nothing. A node that is down or behind passes, and the adapter's findings then report what is wrong. So
     * does a member that the log does not list, because a new member's copy catches up before it is added.
     *
     * @throws OperatorException if the node refuses the log or the token
     */
    void run() throws InterruptedException {
        try {
            probe("log.agreement");
            // A node checks the kind of scope first, and then refuses these calls for their missing parameters.
            probe("log.append");
            probe("log.attest");
            requireScopeForThisLog();
        } catch (IOException e) {
            if (AccessException.isPermanent(e)) {
                throw node.unreachable(e);
            }
        }
    }

    private void probe(String method) throws IOException, InterruptedException {
        try {
            node.within(TIMEOUT).connection().call(method, Json.object().put("log", log), Duration.ZERO);
        } catch (RpcErrorException e) {
            if (e.code() == ErrorCode.PERMISSION_DENIED.number()) {
                throw OperatorException.failure(denied(method), e);
            }
            if (e.code() == ErrorCode.METHOD_NOT_FOUND.number()) {
                throw OperatorException.failure(
                        "the server at " + node.shown() + " has no method " + method
                                + ": check --rpc, or upgrade the node",
                        e);
            }
            if (e.code() == ErrorCode.NOT_FOUND.number()) {
                throw OperatorException.failure("--log " + log + ": " + missing(e), e);
            }
        }
    }

    /** A node checks the name in a scope only for a complete call, which it would then send. */
    private void requireScopeForThisLog() throws IOException, InterruptedException {
        List<String> scopes;
        try {
            JsonNode session = node.within(TIMEOUT).connection().call("session.get", Json.object(), Duration.ZERO);
            scopes =
                    session.path("scopes").valueStream().map(JsonNode::asString).toList();
        } catch (RpcErrorException unknown) {
            return;
        }
        // There are none for a caller without a token.
        if (scopes.isEmpty() || scopes.contains("admin")) {
            return;
        }
        if (!scopes.contains("attest:" + log)) {
            throw OperatorException.failure(denied("log.attest for " + log));
        }
        if (scopes.stream()
                .noneMatch(scope ->
                        scope.startsWith("write:") || (scope.startsWith("append:") && scope.endsWith(":" + log)))) {
            throw OperatorException.failure(denied("log.append for " + log));
        }
    }

    private String denied(String what) {
        return "the node does not permit " + what
                + ": pass --rpc-token-file with the file from quorate token create adapter --scope append:"
                + log + " --scope attest:" + log + " --out FILE";
    }

    private String missing(RpcErrorException e) {
        if (e.data("pendingUntilMillis").isPresent()) {
            return RpcClient.describe(e);
        }
        String share = "quorate log share " + log + " --attested --window 64";
        return switch (e.data("code").orElse("")) {
            case "NO_SUCH_LOG" -> "the chain has no such shared log: propose it with " + share + " --members NAME,NAME";
            case "NOT_ATTESTED" ->
                "this log is not attested: if only the adapters append to it, propose that with " + share
                        + "; otherwise use a new log, because the window would stop its other writers";
            default -> RpcClient.describe(e);
        };
    }
}
