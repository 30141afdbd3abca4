package io.quorate.cli.keys;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.api.rpc.TokenAnswers.TokenList;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/** Changes and confirms the tokens that a node has, for {@code quorate token create}. */
record ExistingTokens(RpcClient client, Terminal terminal) {
    private static final String METHOD = "token.create";

    TokenList list() throws InterruptedException {
        return client.call("token.list", TokenList.class);
    }

    /** @throws OperatorException if the node has a token of this name */
    void requireAbsent(String name) throws InterruptedException {
        if (list().tokens().stream().anyMatch(token -> token.name().equals(name))) {
            throw OperatorException.failure(Tokens.exists(name));
        }
    }

    /**
     * Lets the node check the change, gives the instance what the new scopes need, and only then changes the token. Each
     * argument that is empty leaves that part as it is.
     */
    Token change(String name, List<String> scopes, List<String> prefixes, Optional<BlockTime> expiry)
            throws InterruptedException {
        ObjectNode parameters = Json.object().put("name", name).put("change", true);
        if (!scopes.isEmpty()) {
            scopes.forEach(parameters.putArray("scopes")::add);
        }
        expiry.ifPresent(time -> parameters.put("expiresMillis", time.millis()));
        Token planned = call(parameters.deepCopy().put("dryRun", true));
        Rights rights = new Rights(Optional.empty(), new TreeSet<>(planned.scopes()));
        WritingInstance.checkPrefixes(rights, prefixes);
        List<Token> all = list().tokens();
        // Taking rights away must work while the chain is halted or the instance is revoked.
        boolean needsNothing = prefixes.isEmpty()
                && all.stream()
                        .anyMatch(old -> old.name().equals(name) && old.scopes().containsAll(planned.scopes()));
        if (rights.writer().isPresent() && !needsNothing) {
            List<Token> others =
                    all.stream().filter(other -> !other.name().equals(name)).toList();
            new WritingInstance(client, rights.writer().get(), terminal).change(rights, prefixes, others);
        }
        return call(parameters);
    }

    Token confirm(String name) throws InterruptedException {
        return call(Json.object().put("name", name).put("confirm", true));
    }

    private Token call(ObjectNode parameters) throws InterruptedException {
        return client.typed(METHOD, node -> {
            try {
                return node.call(METHOD, parameters, Token.class);
            } catch (RpcErrorException e) {
                if (e.data("parameter")
                        .filter(List.of("change", "confirm")::contains)
                        .isPresent()) {
                    throw OperatorException.failure(
                            "nothing was changed: the node at " + client.shown()
                                    + " is too old to change or confirm a token: upgrade it first",
                            e);
                }
                throw e;
            }
        });
    }
}
