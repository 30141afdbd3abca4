package io.quorate.node.rpc.server;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.TokenAnswers.Session;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.api.rpc.TokenAnswers.TokenList;
import io.quorate.api.text.QuotedName;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.access.Tokens;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The methods {@code token.*} and {@code session.get}. The caller chooses the secret and sends only its hash, so no
 * response holds a secret.
 *
 * @param issuers the names of the node's issuers
 * @param fullName completes the name of an instance or a person
 */
public record TokenMethods(Tokens tokens, List<String> issuers, UnaryOperator<String> fullName, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.rpc");

    /** The end of the year 9999. */
    private static final long LATEST_EXPIRY = 253_402_300_799_999L;

    /** Long enough for a weekend. Until then, the link in a mailbox is as good as the session. */
    private static final Duration INVITATION_LIFETIME = Duration.ofDays(3);

    private static final Pattern PERSON = Pattern.compile("[!-~]+( [!-~]+)*");

    @RpcFunction(
            value = "token.create",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STORAGE_FAILED})
    @Doc(
            "Adds a named token to this node, or changes or confirms one that it has. A change holds at once, also for open"
                    + " WebSockets.")
    Token create(
            @Doc("a name for the token") @Values(min = 1, max = 64) String name,
            @Doc(
                            "the SHA-256 hash, in hexadecimal, of a secret text with 256 random bits; required for a new token without an issuer, and"
                                    + " refused otherwise")
                    @Values(min = 64, max = 64)
                    Optional<String> sha256,
            @Doc(
                            "each is read, read:LOG, relay, submit, vote:INSTANCE, write:INSTANCE, append:LOG, append:INSTANCE:LOG, call:MODULE, call:INSTANCE:MODULE, attest:@NAME or admin; required for a new token")
                    @Values(min = 1, max = 256)
                    Optional<List<String>> scopes,
            @Doc("when the token expires, in milliseconds since 1970")
                    @Values(min = 0, max = LATEST_EXPIRY, fallback = "a new token never expires")
                    Optional<Long> expiresMillis,
            @Doc(
                            "gives the existing token of this name these scopes or this expiry, and keeps its secret and what is omitted")
                    @Values(fallback = "false")
                    boolean change,
            @Doc("with change: only checks the change, and returns what the token would be") @Values(fallback = "false")
                    boolean dryRun,
            @Doc("enables the token of this name, which was restored from a backup; takes no other parameter")
                    @Values(fallback = "false")
                    boolean confirm,
            @Doc("for a new token, in place of sha256: the name of the node's issuer whose JWTs select it")
                    @Values(min = 1, max = 32)
                    Optional<String> issuer,
            @Doc(
                            "with issuer: what such a JWT must have, each as NAME=VALUE, such as sub=shop; a NAME that begins with / is a JSON pointer")
                    @Values(min = 1, max = 16)
                    Optional<List<String>> claims,
            Arguments call)
            throws RpcException {
        Optional<List<String>> completed = scopes.map(all -> all.stream()
                .map(scope -> Rights.completed(scope, name, fullName))
                .distinct()
                .sorted()
                .toList());
        if (dryRun && !change) {
            throw Arguments.invalid("dryRun", "requires \"change\"");
        }
        if (issuer.isPresent() != claims.isPresent()) {
            throw Arguments.invalid("issuer", "and \"claims\" must be given together");
        }
        if (issuer.isPresent() && (change || confirm || sha256.isPresent())) {
            throw Arguments.invalid("issuer", "is only for a new token without \"sha256\"");
        }
        if (confirm) {
            if (change || sha256.isPresent() || scopes.isPresent() || expiresMillis.isPresent()) {
                throw Arguments.invalid("confirm", "takes no other parameter than \"name\"");
            }
            return confirm(name, call);
        }
        if (change) {
            if (sha256.isPresent()) {
                throw Arguments.invalid("sha256", "cannot be combined with \"change\", which keeps the secret");
            }
            return change(name, new Tokens.Change(completed, expiresMillis), dryRun, call);
        }
        if (sha256.isEmpty() && issuer.isEmpty()) {
            throw Arguments.invalid("sha256", "is required");
        }
        if (issuer.isPresent() && !issuers.contains(issuer.get())) {
            throw Arguments.invalid(
                    "issuer",
                    "names none of this node's issuers " + issuers
                            + ": add it to the node's --rpc-issuers-file, and restart the node");
        }
        Token token = new Token(
                name,
                completed.orElseThrow(() -> Arguments.invalid("scopes", "is required")),
                clock.millis(),
                callerOf(call),
                expiresMillis,
                Optional.empty(),
                Optional.empty(),
                issuer,
                claims);
        return add(token, sha256, call);
    }

    private Token change(String name, Tokens.Change change, boolean dryRun, Arguments call) throws RpcException {
        Optional<Tokens.Entry> editor = call.caller().rights().token();
        Token token = store(() -> dryRun
                        ? tokens.preview(name, change, editor, clock.instant())
                        : tokens.change(name, change, editor, clock.instant()))
                .orElseThrow(() -> unknown(name));
        if (!dryRun) {
            log(token, "changed", call);
        }
        return token;
    }

    private Token confirm(String name, Arguments call) throws RpcException {
        Token token = store(() -> tokens.confirm(name, call.caller().rights().token()))
                .orElseThrow(() -> unknown(name));
        log(token, "confirmed", call);
        return token;
    }

    @RpcFunction(value = "token.invite", errors = ErrorCode.STORAGE_FAILED)
    @Doc(
            "Adds a person's session to this node. It has the scope relay, and begins when a browser redeems the invitation,"
                    + " which is possible once, within three days.")
    Token invite(
            @Doc("a name for the session's token") @Values(min = 1, max = 64) String name,
            @Doc("the SHA-256 hash, in hexadecimal, of the invitation's secret: a text with 256 random bits")
                    @Values(min = 64, max = 64)
                    String sha256,
            @Doc("the person, as policies name them; a name without a slash is of this node's member")
                    @Values(min = 1, max = 64)
                    String person,
            @Doc("when the session expires, in milliseconds since 1970") @Values(min = 0, max = LATEST_EXPIRY)
                    long expiresMillis,
            Arguments call)
            throws RpcException {
        if (!PERSON.matcher(person).matches()) {
            throw Arguments.invalid("person", "must be printable ASCII, with only single spaces between words");
        }
        long now = clock.millis();
        Token token = new Token(
                name,
                List.of(Scope.RELAY.label()),
                now,
                callerOf(call),
                Optional.of(expiresMillis),
                Optional.of(fullName.apply(person)),
                Optional.of(Math.min(expiresMillis, now + INVITATION_LIFETIME.toMillis())));
        return add(token, Optional.of(sha256), call);
    }

    @RpcFunction(value = "session.get", scope = Scope.READ, forLogTokens = true)
    @Doc("The caller's own session and scopes, by which the dashboard knows who has logged in.")
    Session session(Arguments call) {
        Optional<Token> token = call.caller().rights().token().map(Tokens.Entry::token);
        return new Session(token.filter(own -> own.person().isPresent()), token.map(Token::scopes));
    }

    private Token add(Token token, Optional<String> sha256, Arguments call) throws RpcException {
        Token added = store(() -> {
            Tokens.checkExpiry(token, Instant.ofEpochMilli(token.createdMillis()));
            tokens.create(token, sha256, call.caller().rights().token());
            return token;
        });
        log(added, "created", call);
        return added;
    }

    private interface Storing<T> {
        T run() throws IOException;
    }

    private static <T> T store(Storing<T> step) throws RpcException {
        try {
            return step.run();
        } catch (IllegalArgumentException e) {
            throw RpcError.of(ErrorCode.INVALID_PARAMS, String.valueOf(e.getMessage()))
                    .asException();
        } catch (IOException e) {
            throw RpcError.of(ErrorCode.STORAGE_FAILED, "cannot store the token: " + FileErrors.reason(e))
                    .asException();
        }
    }

    private static void log(Token token, String what, Arguments call) {
        LOG.info(
                "token {} {} by {}, with the scopes {}{}{}",
                token.name(),
                what,
                callerOf(call),
                token.scopes(),
                token.issuer()
                        .map(name -> ", for JWTs of " + name + " with "
                                + token.claims().orElseThrow())
                        .orElse(""),
                token.expiry().map(time -> ", valid until " + time).orElse(""));
    }

    private static String callerOf(Arguments call) {
        return call.caller().rights().token().map(Tokens.Entry::name).orElse(Tokens.OPERATOR);
    }

    @RpcFunction("token.list")
    @Doc("The named tokens of this node, including expired and disabled ones, without their secrets.")
    TokenList list() {
        return new TokenList(tokens.list(), Optional.of(tokens.disabled()).filter(names -> !names.isEmpty()));
    }

    @RpcFunction(
            value = "token.revoke",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STORAGE_FAILED})
    @Doc("Revokes a token at once, and closes the WebSockets that were opened with it.")
    Token revoke(@Doc("the token's name") @Values(min = 1, max = 64) String name, Arguments call) throws RpcException {
        try {
            Token revoked = tokens.revoke(name).orElseThrow(() -> unknown(name));
            LOG.info("token {} revoked by {}", name, callerOf(call));
            return revoked;
        } catch (IOException e) {
            throw RpcError.of(
                            ErrorCode.STORAGE_FAILED,
                            "the token is revoked only until the node restarts (" + FileErrors.reason(e)
                                    + "): delete the file " + name + ".json or " + name
                                    + ".limited from tokens in the base path")
                    .asException();
        }
    }

    private static RpcException unknown(String name) {
        return RpcError.of(
                        ErrorCode.NOT_FOUND,
                        name.equals(Tokens.OPERATOR)
                                ? "the operator's token cannot be revoked or changed: restart the node, which replaces it"
                                : "this node has no token \"" + QuotedName.shown(name) + "\": see quorate token list")
                .asException();
    }
}
