package io.quorate.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.builtin.InstanceKeys;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.runtime.LocalNodes;
import io.quorate.node.runtime.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A members' chain whose nodes run in this process. It is for development only so that its keys need no passphrase. */
final class LocalMembers implements AutoCloseable {
    private static final int MAX_BLOCKS_TO_WAIT = 1_000;

    private final Path directory;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<String, RpcServer> servers = new HashMap<>();
    private final Semaphore blocks = new Semaphore(0);

    /** Writes the founders' keys and genesis. */
    LocalMembers(Path directory, String... founders) throws IOException {
        this.directory = directory;
        StringBuilder line =
                new StringBuilder("genesis new --epoch-duration 2s --block-interval 200ms --out DIR/draft.json");
        for (String name : founders) {
            newMember(name);
            line.append(" --member DIR/").append(name).append(".json");
        }
        output(line.toString());
        ObjectNode genesis = (ObjectNode) Json.read(Files.readAllBytes(directory.resolve("draft.json")));
        Files.writeString(
                directory.resolve("genesis.json"),
                genesis.put("development", true).toString());
    }

    void newMember(String name) {
        output("member new --no-passphrase --name X --owner-key DIR/owners/X.json --base-path DIR/X --out DIR/X.json"
                .replace("X", name));
    }

    void start(String name, Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of(
                "chain", directory.resolve("genesis.json").toString(),
                "base-path", directory.resolve(name).toString(),
                "validator", "true",
                "listen-addr", "127.0.0.1",
                "port", "0"));
        if (!nodes.isEmpty()) {
            settings.putAll(LocalNodes.bootnodes(nodes.values().toArray(Node[]::new)));
        }
        Node node = LocalNodes.start(NodeConfig.of(Settings.of(Optional.empty(), Map.of(), settings), Map.of()));
        nodes.put(name, node);
        node.onFinal(() -> true, blocks::release);
        InstanceKeys keys = new InstanceKeys(
                Keystore.open(directory.resolve("instances-" + name)),
                Optional.empty(),
                node.keys().operator().signer(),
                SignatureSchemes.ed25519(),
                10);
        servers.put(
                name,
                RpcServer.start(
                        RpcConfig.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        node,
                        keys,
                        Clocks.system()));
    }

    Node node(String name) {
        return nodes.get(name);
    }

    /** Runs a command line, in which DIR is the directory, {@code @x} calls the node of member x, and {@code +x} signs as its owner. */
    CommandResult run(String line) {
        return CommandResult.of(Stream.of(line.split(" ")).map(this::expand).toArray(String[]::new));
    }

    private String expand(String word) {
        if (word.startsWith("@")) {
            return "--rpc=http://127.0.0.1:"
                    + servers.get(word.substring(1)).address().getPort();
        }
        String whole = word.startsWith("+") ? "--owner-key=DIR/owners/" + word.substring(1) + ".json" : word;
        return whole.replace("DIR", directory.toString());
    }

    String output(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    String error(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isNotZero();
        return result.err();
    }

    /** Repeats a command after each block, until its output has a match of a pattern. */
    void awaitOutput(String line, String pattern) throws InterruptedException {
        await(
                line + " to print " + pattern,
                () -> run(line).out().lines().anyMatch(Pattern.compile(pattern).asPredicate()));
    }

    void await(String what, BooleanSupplier condition) throws InterruptedException {
        for (int count = 0; !condition.getAsBoolean(); count++) {
            blocks.drainPermits();
            assertThat(count < MAX_BLOCKS_TO_WAIT && blocks.tryAcquire(1, TimeUnit.MINUTES))
                    .as(what)
                    .isTrue();
        }
    }

    @Override
    public void close() {
        servers.values().forEach(RpcServer::close);
        nodes.values().forEach(Node::close);
    }
}
