package io.quorate.cli.genesis;

import io.quorate.cli.genesis.EndpointOptions.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A test network in containers on one machine. The compose file and Prometheus's targets both come from here, so they
 * name the same ports.
 *
 * @param endpoints one for each validator, whose host is the name of its service and of its directory
 */
record TestnetContainers(List<Endpoint> endpoints) {
    /** The compose file, for containers that run as this {@code UID:GID}. */
    String compose(String user) {
        return """
                # Runs all validators on one machine, from the image quorate (docker build -t quorate .): docker compose up
                # Ports are published on this machine's loopback only, without TLS. Commands take
                # --rpc-token-file validator-1/data/rpc-token, and so on. targets.yml lists the metrics for Prometheus.
                # A node takes three quarters of mem_limit. The variables below override the settings in its node.toml.
                services:
                """
                + IntStream.range(0, endpoints.size())
                        .mapToObj(i -> service(i, user))
                        .collect(Collectors.joining());
    }

    /** The published metrics ports, for Prometheus's file-based service discovery. */
    String targets() {
        return "# The validators of compose.yaml. Put this file beside Quorate's prometheus.yml.\n- targets:\n"
                + IntStream.range(0, endpoints.size())
                        .mapToObj(i -> "    - " + metrics(i) + "\n")
                        .collect(Collectors.joining());
    }

    private String service(int index, String user) {
        Endpoint endpoint = endpoints.get(index);
        // The image's health check knows the RPC port only by its variable. The node leaves a token for commands in
        // XDG_STATE_HOME, whose default is in a directory that only the image's own user may write.
        return String.format(
                Locale.ROOT,
                """
                  %1$s:
                    image: quorate
                    user: "%2$s"
                    command: ["--config", "node.toml"]
                    working_dir: /quorate
                    volumes: ["./%1$s:/quorate"]
                    mem_limit: 1g
                    environment:
                      XDG_STATE_HOME: /tmp
                      QUORATE_RPC_PORT: "%3$d"
                      QUORATE_RPC_EXTERNAL: "true"
                      QUORATE_RPC_BEHIND_PROXY: "true"
                      QUORATE_RPC_HOSTS: %1$s
                      QUORATE_PROMETHEUS_EXTERNAL: "true"
                    ports:
                      - "%4$s"
                      - "%5$s"
                      - "%6$s"
                    restart: unless-stopped
                """,
                endpoint.peers().host(),
                user,
                endpoint.rpcPort(),
                loopback(EndpointOptions.PORT + index) + ":" + endpoint.peers().port(),
                loopback(EndpointOptions.RPC_PORT + index) + ":" + endpoint.rpcPort(),
                metrics(index) + ":" + endpoint.prometheusPort().orElse(EndpointOptions.PROMETHEUS_PORT));
    }

    private static String metrics(int index) {
        return loopback(EndpointOptions.PROMETHEUS_PORT + index);
    }

    private static String loopback(int port) {
        return "127.0.0.1:" + port;
    }
}
