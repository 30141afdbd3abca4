package io.quorate.cli.genesis;

import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that say where the nodes of a test network listen. */
final class EndpointOptions {
    static final int PORT = 30_333;
    static final int RPC_PORT = 9_944;
    static final int PROMETHEUS_PORT = 9_615;

    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "Address or host name of each validator, or one for all. Default: the service names in the"
                    + " compose file.")
    private List<String> hosts = List.of();

    @Option(
            names = "--ports",
            split = ",",
            paramLabel = "PORT",
            description = "Peer port of each validator, or a first one, which counts up among the validators of one"
                    + " host. Default: " + PORT + ".")
    private List<Integer> ports = List.of(PORT);

    @Option(
            names = "--rpc-ports",
            split = ",",
            paramLabel = "PORT",
            description = "RPC ports, like --ports. Default: " + RPC_PORT + ".")
    private List<Integer> rpcPorts = List.of(RPC_PORT);

    @Option(
            names = "--prometheus-ports",
            split = ",",
            paramLabel = "PORT",
            description = "Metrics ports, like --ports. Default: the first free port from " + PROMETHEUS_PORT + " on.")
    private List<Integer> prometheusPorts = List.of();

    /** Where one node listens. */
    record Endpoint(Multiaddr peers, int rpcPort, Optional<Integer> prometheusPort) {}

    /** Whether the nodes find each other by the names of their services in a compose file. */
    boolean inContainers() {
        return hosts.isEmpty();
    }

    /** One endpoint for each of these names, which are also the default hosts. */
    List<Endpoint> endpoints(List<String> names) {
        int count = names.size();
        List<String> all =
                hosts.isEmpty() ? names : hosts.size() == 1 ? Collections.nCopies(count, hosts.getFirst()) : hosts;
        requireOneEach("--hosts", all, count);
        Set<String> taken = new HashSet<>();
        List<Integer> peers = assign("--ports", ports, all, taken);
        List<Integer> rpc = assign("--rpc-ports", rpcPorts, all, taken);
        Optional<List<Integer>> metrics = prometheusPorts.isEmpty()
                ? Optional.empty()
                : Optional.of(assign("--prometheus-ports", prometheusPorts, all, taken));
        List<Endpoint> endpoints = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int index = i;
            endpoints.add(
                    new Endpoint(address(all.get(i), peers.get(i)), rpc.get(i), metrics.map(list -> list.get(index))));
        }
        return endpoints;
    }

    private static List<Integer> assign(String option, List<Integer> given, List<String> hosts, Set<String> taken) {
        if (given.size() > 1) {
            requireOneEach(option, given, hosts.size());
        }
        List<Integer> assigned = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            String host = hosts.get(i);
            int port = given.size() > 1
                    ? given.get(i)
                    : given.getFirst() + Collections.frequency(hosts.subList(0, i), host);
            if (port < 1 || port > MAX_PORT) {
                throw OperatorException.usage(option + ": port " + port + " is not between 1 and " + MAX_PORT);
            }
            if (!taken.add(host + " " + port)) {
                throw OperatorException.usage(
                        option + ": port " + port + " is used twice on " + host + ": choose another");
            }
            assigned.add(port);
        }
        return assigned;
    }

    private static void requireOneEach(String option, List<?> values, int count) {
        if (values.size() != count) {
            throw OperatorException.usage(option + " lists " + values.size() + " values for " + count
                    + " validators: specify one, or one per validator");
        }
    }

    private static Multiaddr address(String host, int port) {
        Multiaddr.Protocol protocol = host.contains(":")
                ? Multiaddr.Protocol.IP6
                : host.matches("[0-9.]+") ? Multiaddr.Protocol.IP4 : Multiaddr.Protocol.DNS4;
        return OperatorException.check(
                "--hosts: " + host + " is not a valid host: ",
                () -> new Multiaddr(protocol, host, port, Optional.empty()));
    }
}
