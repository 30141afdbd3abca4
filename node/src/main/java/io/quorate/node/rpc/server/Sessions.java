package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.rpc.access.Tokens;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a browser in and out (approvers.md, Sessions). These are no RPC methods, because they set a cookie. */
record Sessions(Tokens tokens, AccessPolicy access, InstantSource clock) {
    static final String LOGIN = "/login";
    static final String LOGOUT = "/logout";

    private static final Logger LOG = LoggerFactory.getLogger("quorate.rpc");
    private static final String SET_COOKIE = "Set-Cookie";

    /** Answers a POST to one of the two paths. It writes to the disk, so it is not for event loops. */
    HttpAnswer answer(HttpHead head, byte[] body) {
        Optional<SessionCookie> cookie = SessionCookie.of(head);
        if (cookie.isEmpty()) {
            return HttpAnswer.text(
                    HttpResponseStatus.FORBIDDEN,
                    "sessions are only for the node's own dashboard: open it over HTTPS, or on localhost");
        }
        try {
            return head.path().equals(LOGIN)
                    ? logIn(cookie.get(), head, new String(body, StandardCharsets.UTF_8))
                    : logOut(cookie.get(), head);
        } catch (IOException e) {
            LOG.error("cannot store the change of a session: {}", FileErrors.reason(e));
            return HttpAnswer.text(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR,
                    "the node cannot store the change of the session: tell its operator");
        }
    }

    private HttpAnswer logIn(SessionCookie cookie, HttpHead head, String invitation) throws IOException {
        Instant now = clock.instant();
        String secret = TokenFile.random();
        Optional<Token> session = tokens.redeem(invitation, secret, now);
        if (session.isEmpty()) {
            return HttpAnswer.text(
                    HttpResponseStatus.FORBIDDEN,
                    "the invitation is used, expired or revoked, or is for another node: ask the node's operator for a new one");
        }
        LOG.info("the invitation of token {} was used", session.get().name());
        // The browser forgets the earlier secret, so it could no longer log that session out.
        revokeSession(head);
        Duration lifetime = Duration.between(now, session.get().expiry().orElseThrow());
        return HttpAnswer.empty(HttpResponseStatus.NO_CONTENT).with(SET_COOKIE, cookie.header(secret, lifetime));
    }

    private HttpAnswer logOut(SessionCookie cookie, HttpHead head) throws IOException {
        revokeSession(head);
        return HttpAnswer.empty(HttpResponseStatus.NO_CONTENT).with(SET_COOKIE, cookie.header("", Duration.ZERO));
    }

    private void revokeSession(HttpHead head) throws IOException {
        Optional<Tokens.Entry> session = access.session(head);
        if (session.isPresent() && tokens.revoke(session.get().name()).isPresent()) {
            LOG.info("token {} revoked by logging out", session.get().name());
        }
    }
}
