package io.quorate.cli.members;

import io.quorate.cli.genesis.NodeSettings;
import io.quorate.node.errors.OperatorException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The URL at which a new member's people and programs will call its node: rpc-access.md, TLS. */
record RpcUrl(String host, int port) {
    static final String CERTIFICATE = "tls-cert.pem";
    static final String KEY = "tls-key.pem";

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1");
    private static final int MAX_PORT = 65_535;

    static RpcUrl parse(String text) {
        URI url = OperatorException.check("--rpc-url: ", () -> URI.create(text));
        String host = url.getHost();
        if (host == null
                || url.getPort() < 1
                || url.getPort() > MAX_PORT
                || !text.replaceFirst("/$", "").equals(new RpcUrl(host, url.getPort()).toString())) {
            throw OperatorException.usage(
                    "--rpc-url: expected https://HOST:PORT, such as https://node.example.org:9944");
        }
        return new RpcUrl(host, url.getPort());
    }

    void addTo(NodeSettings settings, List<String> urlSettings) {
        settings.set("rpc-port", port);
        if (!LOOPBACK.contains(host)) {
            // Names below localhost are loopback too (RFC 6761), but the node must be told to accept them.
            if (!host.endsWith(".localhost")) {
                settings.set("rpc-external", true);
            }
            settings.set("rpc-hosts", List.of(host));
        }
        settings.set("rpc-tls-cert", CERTIFICATE);
        settings.set("rpc-tls-key", KEY);
        urlSettings.forEach(name -> settings.set(name, toString()));
    }

    /** The line that tells the operator where the settings expect the certificate. */
    String certificateStep(Path directory) {
        return "- Put a TLS certificate for " + host + " into " + directory.resolve(CERTIFICATE) + ", and its key into "
                + directory.resolve(KEY) + ".";
    }

    @Override
    public String toString() {
        return "https://" + host + ":" + port;
    }
}
