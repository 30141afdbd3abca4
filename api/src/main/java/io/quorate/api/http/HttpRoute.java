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
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.net.URIAuthority;

/**
 * The way to one HTTP or HTTPS URL. A proxy forwards plain requests, and opens a tunnel for TLS, so it sees nothing of
 * an HTTPS request but its host and port. A {@link HttpDialer} opens the connection. Immutable.
 */
public final class HttpRoute {
    private final URI url;
    private final Optional<ProxyVariable> proxy;

    /** Chooses the way by the variables {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}. */
    public HttpRoute(URI url, Map<String, String> environment) {
        this.url = URI.create(url.toASCIIString());
        this.proxy = ProxyVariable.of(url, port(), environment);
    }

    /** Names the proxy for a message, such as {@code the proxy squid:3128 (HTTPS_PROXY)}; empty if there is none. */
    public Optional<String> proxy() {
        return proxy.map(ProxyVariable::toString);
    }

    /** Whether the caller must {@link HttpSocket#startTls} after connecting. */
    public boolean needsTls() {
        return url.getScheme().equalsIgnoreCase("https");
    }

    /** The URL's port, or the default of its scheme. */
    public int port() {
        return url.getPort() >= 0 ? url.getPort() : needsTls() ? 443 : 80;
    }

    /** The host and port to connect to, unresolved: those of the proxy, or else of the server. */
    InetSocketAddress firstHop() throws ProxyException {
        if (proxy.isEmpty()) {
            return InetSocketAddress.createUnresolved(url.getHost(), port());
        }
        ProxyVariable.Address address = proxy.get().address();
        return InetSocketAddress.createUnresolved(address.host(), address.port());
    }

    /** What to report if connecting has failed: a {@link ProxyException} if there is a proxy, or else the cause. */
    IOException connectFailure(IOException cause) {
        if (proxy.isEmpty()) {
            return cause;
        }
        return failure(cause instanceof UnknownHostException ? "has an unknown host name" : "is unreachable", cause);
    }

    /** Whether the {@link #tunnelRequest} must precede the TLS handshake. */
    boolean needsTunnel() {
        return proxy.isPresent() && needsTls();
    }

    /** The request that asks the proxy for a tunnel to the server. */
    public ClassicHttpRequest tunnelRequest() throws ProxyException {
        String target = url.getHost() + ":" + port();
        ClassicHttpRequest request = new BasicClassicHttpRequest("CONNECT", new HttpHost(url.getHost()), target);
        request.setHeader("Host", target);
        proxy.orElseThrow()
                .address()
                .authorization()
                .ifPresent(value -> request.setHeader("Proxy-Authorization", value));
        return request;
    }

    /** What to report if the request for a tunnel got no response. */
    ProxyException tunnelFailure(Throwable cause) {
        return failure("closed the connection, or did not answer in HTTP", cause);
    }

    /** Throws unless this status of the proxy's response means that the tunnel is open. */
    void checkTunnel(int status) throws ProxyException {
        if (status / 100 != 2) {
            boolean temporary = status >= 500 || status == 408 || status == 429;
            String problem = status == 407
                    ? "requires a valid user name and password"
                    : temporary ? "could not connect to the server" : "refused to connect to the server";
            throw new ProxyException(proxy().orElseThrow() + " " + problem + " (HTTP " + status + ")", !temporary);
        }
    }

    private ProxyException failure(String problem, Throwable cause) {
        ProxyException failure = new ProxyException(proxy().orElseThrow() + " " + problem, false);
        failure.initCause(cause);
        return failure;
    }

    /** Makes the handshake on a connected socket, and checks that the certificate is for the URL's host. */
    Socket startTls(Socket plain, SSLSocketFactory factory) throws IOException {
        SSLSocket socket = (SSLSocket) factory.createSocket(plain, url.getHost(), port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** A request that posts JSON to the URL. */
    public ClassicHttpRequest post(byte[] json) throws ProxyException {
        ClassicHttpRequest request = request("POST");
        request.setHeader("Content-Type", "application/json");
        request.setHeader("Content-Length", Integer.toString(json.length));
        request.setEntity(new ByteArrayEntity(json, null));
        return request;
    }

    /** A request that gets the URL. */
    public ClassicHttpRequest get() throws ProxyException {
        return request("GET");
    }

    private ClassicHttpRequest request(String method) throws ProxyException {
        BasicClassicHttpRequest request = new BasicClassicHttpRequest(method, url);
        request.setAuthority(new URIAuthority(url.getHost(), url.getPort()));
        request.setHeader("Host", url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()));
        if (proxy.isPresent() && !needsTls()) {
            request.setAbsoluteRequestUri(true);
            proxy.get().address().authorization().ifPresent(value -> request.setHeader("Proxy-Authorization", value));
        }
        return request;
    }
}
