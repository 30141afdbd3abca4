package io.quorate.cli.bench;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;

/** Address of a node's RPC server. */
record NodeAddress(String host, int port) {
    private static final int DEFAULT_PORT = 80;
    private static final int MAX_PORT = 65_535;

    /**
     * Parses {@code http://HOST:PORT}.
     *
     * @throws IllegalArgumentException if the text is something else; the message says what is expected
     */
    static NodeAddress parse(String url) {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is not a valid URL: expected a value such as http://127.0.0.1:9944", e);
        }
        String host = uri.getHost();
        String path = uri.getRawPath();
        if (!"http".equalsIgnoreCase(uri.getScheme())
                || host == null
                || uri.getPort() > MAX_PORT
                || uri.getPort() == 0
                || !(path == null || path.isEmpty() || path.equals("/"))
                || uri.getRawQuery() != null
                || uri.getRawUserInfo() != null) {
            throw new IllegalArgumentException(
                    "is not a valid node address: expected a value such as http://127.0.0.1:9944");
        }
        return new NodeAddress(host, uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort());
    }

    /** Resolves the host name. May block. */
    InetSocketAddress resolve() {
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        return new InetSocketAddress(bare, port);
    }

    String authority() {
        return host + ":" + port;
    }

    @Override
    public String toString() {
        return "http://" + authority();
    }
}
