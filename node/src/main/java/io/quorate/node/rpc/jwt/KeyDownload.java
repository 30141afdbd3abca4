package io.quorate.node.rpc.jwt;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.api.http.HttpDialer;
import io.quorate.api.http.HttpRoute;
import io.quorate.api.http.HttpSocket;
import io.quorate.api.json.Json;
import io.quorate.api.net.HostResolver;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.errors.FileErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import tools.jackson.databind.JsonNode;

/** Gets the key set of one issuer. It reads the issuer's files anew each time, and follows no redirect. */
final class KeyDownload {
    private static final int MAX_BYTES = 1 << 20;
    private static final int TIMEOUT_SECONDS = 10;

    private final Issuer issuer;
    private final Map<String, String> environment;
    private final HttpDialer dialer = new HttpDialer(HostResolver.SYSTEM);

    KeyDownload(Issuer issuer, Map<String, String> environment) {
        this.issuer = issuer;
        this.environment = environment;
    }

    /** @throws IOException with a message for the operator */
    JsonNode keySet() throws IOException, InterruptedException {
        URI place = issuer.keys().isPresent() ? issuer.keys().get() : discover();
        return place.getScheme().equals("file") ? json(read(Path.of(place)), place) : get(place);
    }

    private URI discover() throws IOException, InterruptedException {
        URI own = URI.create(issuer.url().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        JsonNode document = get(own);
        String named = document.path("issuer").stringValue("");
        if (!named.equals(issuer.url())) {
            throw new IOException(own + " names the issuer \"" + named + "\": set url to exactly that");
        }
        URI keys = IssuersFile.secure(document.path("jwks_uri").stringValue(""))
                .filter(url -> Stream.of("https", own.getScheme()).anyMatch(url.getScheme()::equals))
                .orElseThrow(() -> new IOException(own + " has no jwks_uri with https://: set keys"));
        if (issuer.tokenFile().isPresent() && !keys.getRawAuthority().equals(own.getRawAuthority())) {
            throw new IOException("the keys are at " + keys + ", and token-file is sent only to a server that the"
                    + " issuers file names: set keys");
        }
        return keys;
    }

    private JsonNode get(URI url) throws IOException, InterruptedException {
        HttpRoute route = new HttpRoute(url, environment);
        ClassicHttpRequest request = route.get();
        request.setHeader("Accept", "application/json, application/jwk-set+json");
        request.setHeader("Connection", "close");
        request.setHeader("User-Agent", "quorate");
        if (issuer.tokenFile().isPresent()) {
            request.setHeader(
                    "Authorization", "Bearer " + token(issuer.tokenFile().get()));
        }
        return json(exchange(url, route, request), url);
    }

    private byte[] exchange(URI url, HttpRoute route, ClassicHttpRequest request)
            throws IOException, InterruptedException {
        SSLSocketFactory tls = trust();
        CompletableFuture<Boolean> exchange =
                new CompletableFuture<Boolean>().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        try (HttpSocket socket = dialer.open(route, exchange)) {
            if (route.needsTls()) {
                socket.startTls(route, tls);
            }
            ClassicHttpResponse response = socket.send(request);
            if (response.getCode() != 200) {
                throw new IOException("HTTP status " + response.getCode());
            }
            byte[] body = socket.body(response, MAX_BYTES);
            exchange.complete(true);
            return body;
        } catch (IOException e) {
            String reason =
                    exchange.isCompletedExceptionally() ? "no answer within " + TIMEOUT_SECONDS + " s" : e.getMessage();
            throw new IOException(url + route.proxy().map(" through "::concat).orElse("") + ": " + reason, e);
        } finally {
            exchange.cancel(false);
        }
    }

    private SSLSocketFactory trust() throws IOException {
        if (issuer.caFile().isEmpty()) {
            return (SSLSocketFactory) SSLSocketFactory.getDefault();
        }
        try {
            JdkSslContext context = (JdkSslContext) SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .trustManager(new ByteArrayInputStream(read(issuer.caFile().get())))
                    .build();
            return context.context().getSocketFactory();
        } catch (IllegalArgumentException e) {
            throw new IOException(issuer.caFile().get() + " is not a list of PEM certificates", e);
        }
    }

    /** Others may be able to read the file, since Kubernetes mounts it so. */
    private static String token(Path file) throws IOException {
        String token = new String(read(file), StandardCharsets.US_ASCII).strip();
        if (!token.matches("[!-~]+")) {
            throw new IOException(file + " must hold one token, and nothing else");
        }
        return token;
    }

    private static byte[] read(Path file) throws IOException {
        try {
            return TextFile.read(file, MAX_BYTES);
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }

    private static JsonNode json(byte[] document, URI from) throws IOException {
        try {
            return Json.read(document);
        } catch (IllegalArgumentException e) {
            throw new IOException(from + " is not JSON", e);
        }
    }
}
