package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.network.http.HostNames;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.rpc.JsonRpc;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.jwt.JwtCallers;
import io.quorate.node.rpc.jwt.JwtVerdict;
import io.quorate.protocol.limits.ResourceScope;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which requests are served and with which rights (rpc-access.md, Who may call). The check of the Host header
 * ({@link HostNames}) stops DNS rebinding. The check of the Origin header stops requests that browsers send across
 * sites without a preflight.
 */
final class AccessPolicy {
    private static final String ANY = "*";
    private static final String SCHEME = "Bearer ";
    private static final String BEARER = "bearer.";
    private static final JwtVerdict NO_ISSUERS = new JwtVerdict.Inadmissible(
            "jwt_issuer",
            "invalid token: this node accepts no JWT, because it has no --rpc-issuers-file",
            Optional.empty());

    private final RpcConfig.Access access;
    private final HostNames hosts;
    private final InstantSource clock;
    private final RpcMetrics metrics;

    AccessPolicy(RpcConfig.Access access, InstantSource clock, RpcMetrics metrics) {
        this.metrics = metrics;
        this.clock = clock;
        this.access = access;
        this.hosts = new HostNames(access.hosts());
    }

    /** The error response if the request is for another host or from a foreign web page, else empty. */
    Optional<HttpAnswer> refuse(HttpHead head) {
        if (!hosts.allow(head)) {
            return Optional.of(HttpAnswer.text(
                    HttpResponseStatus.FORBIDDEN,
                    "Host header not allowed: use localhost, or allow the name with --rpc-hosts"));
        }
        if (head.isCrossOrigin() && allowedOrigin(head.headers()).isEmpty()) {
            return Optional.of(
                    HttpAnswer.text(HttpResponseStatus.FORBIDDEN, "origin not allowed: allow it with --rpc-origins"));
        }
        return Optional.empty();
    }

    /** An authenticated caller, or one that needs no token. It has a JWT if that has selected its token. */
    record Identity(Rights rights, Optional<Tokens.Entry> token, Optional<JwtVerdict.Selects> jwt) {
        Identity(Rights rights) {
            this(rights, Optional.empty(), Optional.empty());
        }
    }

    /**
     * Identifies the caller; empty if it may not call.
     *
     * <p>A request over the loopback proves nothing: it may come from another user of this machine, a proxy, a service
     * tricked into making the request, or a foreign web page. So only development chains, whose keys are public, look
     * at addresses and headers. They also ignore an invalid token, which commands may have kept from another node.
     */
    Optional<Identity> identify(HttpHead head) {
        List<String> sent = secrets(head);
        Optional<Tokens.Entry> known = sent.isEmpty() ? session(head) : known(sent);
        Optional<JwtVerdict.Selects> jwt =
                known.isEmpty() && verdict(head, sent).orElse(null) instanceof JwtVerdict.Selects valid
                        ? Optional.of(valid)
                        : Optional.empty();
        Optional<Tokens.Entry> token = known.or(() -> jwt.map(JwtVerdict.Selects::token))
                .filter(entry -> whyInvalid(entry).isEmpty());
        if (token.isPresent()) {
            return Optional.of(new Identity(token.get().rights(), token, jwt));
        }
        if (access.trustsLocal() && isLocal(head)) {
            return Optional.of(new Identity(Rights.DEVELOPER));
        }
        return access.isPublic() && sent.isEmpty() ? Optional.of(new Identity(Rights.PUBLIC)) : Optional.empty();
    }

    /**
     * The response to a request that is not served, and what is known of its sender.
     *
     * @param reason one of a few words
     */
    record Turndown(HttpAnswer answer, String reason, Optional<Tokens.Entry> token, Optional<String> subject) {
        private Turndown of(Optional<Tokens.Entry> known, Optional<String> signed) {
            return new Turndown(answer, reason, known, signed);
        }
    }

    /** The response to a caller that {@link #identify} does not know. Counts the refusal. */
    Turndown unauthorized(HttpHead head) {
        List<String> sent = secrets(head);
        if (sent.isEmpty()) {
            return deny(
                    "missing", "a bearer token is required: the node's operator creates one with quorate token create");
        }
        Optional<Tokens.Entry> known = known(sent);
        if (known.isPresent()) {
            return deny(head, known.get(), Optional.empty());
        }
        return switch (verdict(head, sent).orElse(null)) {
            case JwtVerdict.Selects valid -> deny(head, valid.token(), valid.subject());
            case JwtVerdict.Inadmissible denied ->
                deny(denied.reason(), denied.text()).of(Optional.empty(), denied.subject());
            case JwtVerdict.Postponed postponed -> retry(head, postponed.text());
            case null ->
                deny(
                        "unknown",
                        "invalid token: it is revoked, or of another node, or an operator token from before a restart");
        };
    }

    private Turndown deny(HttpHead head, Tokens.Entry token, Optional<String> subject) {
        return whyInvalid(token)
                .map(invalid -> deny(invalid.label(), invalid.withAdvice()))
                .orElseGet(() -> retry(head, "the token has just become valid: retry"))
                .of(Optional.of(token), subject);
    }

    private Turndown deny(String reason, String text) {
        metrics.refusedToken(reason);
        HttpAnswer answer =
                HttpAnswer.text(HttpResponseStatus.UNAUTHORIZED, text).with("WWW-Authenticate", "Bearer");
        return new Turndown(answer, reason, Optional.empty(), Optional.empty());
    }

    /** A bare status 503 could be a proxy's, and would leave the outcome of a write unknown. Clients repeat a call after this error. */
    private static Turndown retry(HttpHead head, String text) {
        HttpAnswer answer = head.method().equals(HttpMethod.POST)
                ? HttpAnswer.json(
                        CallStatus.ofRefusal(head),
                        JsonRpc.refusal(RpcError.of(ErrorCode.OVERLOADED, text).with("lagging", true)))
                : HttpAnswer.text(HttpResponseStatus.SERVICE_UNAVAILABLE, text);
        return new Turndown(answer.with("Retry-After", "1"), "jwt_unchecked", Optional.empty(), Optional.empty());
    }

    /** Empty if the caller has not sent exactly one JWT. */
    private Optional<JwtVerdict> verdict(HttpHead head, List<String> sent) {
        if (sent.size() != 1 || !JwtCallers.looksLikeJwt(sent.getFirst())) {
            return Optional.empty();
        }
        return Optional.of(access.jwts()
                .map(jwts -> jwts.verdict(sent.getFirst(), head.client().publicScope()))
                .orElse(NO_ISSUERS));
    }

    private Optional<Tokens.Invalid> whyInvalid(Tokens.Entry token) {
        return token.whyInvalid(clock.instant());
    }

    /** Why the token or the JWT of a caller is no longer valid; empty if both are. */
    Optional<String> whyEnded(Identity caller) {
        return caller.token()
                .flatMap(this::whyInvalid)
                .map(Tokens.Invalid::text)
                .or(() -> caller.jwt().flatMap(jwt -> jwt.whyEnded(clock.instant())));
    }

    /** The session whose cookie the node's own page has sent. It may have expired. */
    Optional<Tokens.Entry> session(HttpHead head) {
        return SessionCookie.of(head)
                .flatMap(cookie -> known(cookie.values(head)))
                .filter(entry -> entry.token().person().isPresent());
    }

    private Optional<Tokens.Entry> known(List<String> secrets) {
        return secrets.size() == 1 ? access.tokens().find(secrets.getFirst()) : Optional.empty();
    }

    private static boolean isLocal(HttpHead head) {
        return head.local().isLoopbackAddress()
                && !head.isForwarded()
                && !head.isCrossOrigin()
                && HostNames.isOwn(head);
    }

    /** The scope that pays for a request. A token has its own; without one, only a developer is not the public. */
    ResourceScope scope(HttpHead head) {
        return identify(head)
                .map(caller -> scope(head, caller.rights()))
                .orElseGet(() -> head.client().publicScope());
    }

    static ResourceScope scope(HttpHead head, Rights rights) {
        return rights.token()
                .map(token -> ResourceScope.client(token.name()))
                .orElseGet(() -> rights.has(Scope.ADMIN)
                        ? ResourceScope.LOCAL
                        : head.client().publicScope());
    }

    /** The origin of the calling web page, if it is in the list of allowed origins. */
    Optional<String> allowedOrigin(HttpHeaders headers) {
        List<String> origins = headers.getAll(HttpHeaderNames.ORIGIN);
        if (origins.size() != 1) {
            return Optional.empty();
        }
        boolean allowed = access.origins().contains(ANY) || access.origins().contains(origins.getFirst());
        return allowed ? Optional.of(origins.getFirst()) : Optional.empty();
    }

    /**
     * The secrets that a request presents. A WebSocket may have one among its subprotocols, as {@code bearer.} followed
     * by its base64url: web pages can set no other header of it, and a token in the URL would end up in logs and
     * histories.
     */
    private static List<String> secrets(HttpHead head) {
        List<String> secrets = new ArrayList<>(1);
        for (String value : head.headers().getAll(HttpHeaderNames.AUTHORIZATION)) {
            if (value.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
                secrets.add(value.substring(SCHEME.length()));
            }
        }
        if (head.method().equals(HttpMethod.GET)) {
            head.headers().getAll(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL).stream()
                    .flatMap(names -> Stream.of(names.split(",", -1)))
                    .map(String::strip)
                    .filter(protocol -> protocol.startsWith(BEARER))
                    .forEach(protocol -> secrets.add(decoded(protocol.substring(BEARER.length()))));
        }
        return secrets;
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getUrlDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
