package io.quorate.api.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.net.URIAuthority;

/**
 * The way to one HTTP or HTTPS URL. A proxy forwards plain requests, and opens a tunnel for TLS, so it sees nothing of
 * an HTTPS request but its host and port. Only connecting has a timeout: the caller ends all else by closing its
 * socket. Immutable.
 */
public final class HttpRoute {
    private static final Http1Config LIMITS =
            Http1Config.custom().setMaxHeaderCount(100).setMaxLineLength(8_192).build();

    private final URI url;
    private final Optional<ProxyVariable> proxy;

    /** Chooses the way by the variables {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}. */
    public HttpRoute(URI url, Map<String, String> environment) {
        this.url = url;
        this.proxy = ProxyVariable.of(url, environment);
    }

    /** A connection that is not bound to a socket yet, and that limits the headers of responses. */
    public static DefaultBHttpClientConnection newConnection() {
        return new DefaultBHttpClientConnection(LIMITS);
    }

    /** Names the proxy for a message, such as {@code the proxy squid:3128 (HTTPS_PROXY)}; empty if there is none. */
    public Optional<String> proxy() {
        return proxy.map(ProxyVariable::toString);
    }

    /** Whether the caller must {@link #startTls} after connecting. */
    public boolean needsTls() {
        return url.getScheme().equalsIgnoreCase("https");
    }

    private int port() {
        return url.getPort() >= 0 ? url.getPort() : needsTls() ? 443 : 80;
    }

    /**
     * Connects a new socket, and sends nothing of a request.
     *
     * @throws ProxyException for every failure, if there is a proxy
     */
    public void connect(Socket socket, int timeoutMillis) throws IOException {
        if (proxy.isEmpty()) {
            socket.connect(new InetSocketAddress(url.getHost(), port()), timeoutMillis);
            return;
        }
        ProxyVariable.Address address = proxy.get().address();
        try {
            socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMillis);
        } catch (IOException e) {
            throw failure(e instanceof UnknownHostException ? "has an unknown host name" : "is unreachable", e);
        }
        if (needsTls()) {
            openTunnel(socket, address);
        }
    }

    private void openTunnel(Socket socket, ProxyVariable.Address address) throws ProxyException {
        String target = url.getHost() + ":" + port();
        ClassicHttpRequest request = new BasicClassicHttpRequest("CONNECT", new HttpHost(url.getHost()), target);
        request.setHeader("Host", target);
        address.authorization().ifPresent(value -> request.setHeader("Proxy-Authorization", value));
        int status;
        try {
            // The connection is not closed, because the socket becomes the tunnel.
            DefaultBHttpClientConnection http = newConnection();
            http.bind(socket);
            http.sendRequestHeader(request);
            http.flush();
            ClassicHttpResponse response = http.receiveResponseHeader();
            if (response == null) {
                throw new IOException("connection closed without a response");
            }
            status = response.getCode();
        } catch (IOException | HttpException e) {
            throw failure("closed the connection, or did not answer in HTTP", e);
        }
        if (status / 100 != 2) {
            boolean temporary = status >= 500 || status == 408 || status == 429;
            String problem = status == 407
                    ? "requires a valid user name and password"
                    : temporary ? "could not connect to the server" : "refused to connect to the server";
            throw new ProxyException(proxy().orElseThrow() + " " + problem + " (HTTP " + status + ")", !temporary);
        }
    }

    private ProxyException failure(String problem, Exception cause) {
        ProxyException failure = new ProxyException(proxy().orElseThrow() + " " + problem, false);
        failure.initCause(cause);
        return failure;
    }

    /** Makes the handshake on a connected socket, and checks that the certificate is for the URL's host. */
    public Socket startTls(Socket plain, SSLSocketFactory factory) throws IOException {
        SSLSocket socket = (SSLSocket) factory.createSocket(plain, url.getHost(), port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** A request that posts JSON to the URL. */
    public ClassicHttpRequest post(byte[] json) throws ProxyException {
        BasicClassicHttpRequest request = new BasicClassicHttpRequest("POST", URI.create(url.toASCIIString()));
        request.setAuthority(new URIAuthority(url.getHost(), url.getPort()));
        request.setHeader("Host", url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()));
        request.setHeader("Content-Type", "application/json");
        request.setHeader("Content-Length", Integer.toString(json.length));
        request.setEntity(new ByteArrayEntity(json, null));
        if (proxy.isPresent() && !needsTls()) {
            request.setAbsoluteRequestUri(true);
            proxy.get().address().authorization().ifPresent(value -> request.setHeader("Proxy-Authorization", value));
        }
        return request;
    }
}
