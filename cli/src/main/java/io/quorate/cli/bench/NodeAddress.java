package io.quorate.cli.bench;

import io.quorate.cli.rpc.Credentials;
import io.quorate.client.RpcConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;

/** Address of a node's RPC server, with the credentials for it. */
record NodeAddress(RpcConnection.Node node) {
    private static final int MAX_PORT = 65_535;

    /**
     * Parses {@code http://HOST:PORT} or {@code https://HOST:PORT}.
     *
     * @throws IllegalArgumentException if the text is something else; the message says what is expected
     */
    static NodeAddress parse(String url, Credentials credentials) {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is not a valid URL: expected a value such as http://127.0.0.1:9944", e);
        }
        String path = uri.getRawPath();
        if (!("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                || uri.getHost() == null
                || uri.getPort() > MAX_PORT
                || uri.getPort() == 0
                || !(path == null || path.isEmpty() || path.equals("/"))
                || uri.getRawQuery() != null
                || uri.getRawUserInfo() != null) {
            throw new IllegalArgumentException(
                    "is not a valid node address: expected a value such as http://127.0.0.1:9944");
        }
        return new NodeAddress(credentials.at(url));
    }

    boolean usesTls() {
        return node.url().getScheme().equals("https");
    }

    /** Without the brackets of an IPv6 address. */
    String host() {
        return node.url().getHost().replaceAll("[\\[\\]]", "");
    }

    int port() {
        return node.url().getPort() >= 0 ? node.url().getPort() : usesTls() ? 443 : 80;
    }

    /** Resolves the host name. May block. */
    InetSocketAddress resolve() {
        return new InetSocketAddress(host(), port());
    }

    String authority() {
        return node.url().getHost() + ":" + port();
    }

    @Override
    public String toString() {
        return node.url().getScheme() + "://" + authority();
    }
}
