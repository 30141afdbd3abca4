package io.quorate.apps.approvals.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.cli.Program;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestKeyCost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Somebody at a shell, with a profile for the node of their member. In command lines, DIR is the shared directory. */
final class User {
    private final InProcessCluster cluster;
    private final Path directory;
    private final Map<String, String> environment = new HashMap<>();

    /** The environment has no PATH, so ssh-keygen is not available unless a test adds it. */
    User(InProcessCluster cluster, String member, Path directory) {
        this.cluster = cluster;
        this.directory = directory;
        environment.put(
                "QUORATE_CLIENT_CONFIG",
                directory.resolve(UUID.randomUUID() + ".toml").toString());
        output("profile set work --rpc " + cluster.node(member).rpcUrl() + " --chain " + cluster.genesisFile()
                + (cluster.genesis().development() ? "" : " --rpc-token-file " + cluster.tokenFile(member)));
    }

    Map<String, String> environment() {
        return environment;
    }

    /** Creates a Quorate key in DIR/keystore/NAME.json, and saves it in the profile. */
    User withKey(String name, String scheme) {
        output("key generate --purpose instance --no-passphrase --base-path DIR --scheme " + scheme + " --name "
                + name);
        output("profile set work --key-file DIR/keystore/" + name + ".json");
        return this;
    }

    User pin(String pin) {
        output("profile set work --policy " + pin);
        return this;
    }

    /** Runs a command line with this text as its standard input. In the line, ~ is a space within an argument. */
    int run(String line, String input, ByteArrayOutputStream out, ByteArrayOutputStream err) {
        String[] words = Stream.of(line.split(" "))
                .map(word -> word.replace('~', ' ').replace("DIR", directory.toString()))
                .toArray(String[]::new);
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment,
                false);
        return Program.run(words, terminal, (config, keys, reload) -> {}, TestKeyCost.CHEAP);
    }

    /** Returns when all nodes have the effect. */
    CommandResult run(String line, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = run(line, input, out, err);
        try {
            cluster.awaitBlocks(0);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return new CommandResult(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Runs a command that must succeed, and answers its questions with yes. */
    CommandResult succeed(String line) {
        CommandResult result = run(line, "y\n".repeat(2));
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        return result;
    }

    String output(String line) {
        return succeed(line).out();
    }

    /** Runs a command that must fail with one line, and so before it shows or asks anything. */
    String error(String line) {
        CommandResult result = run(line, "");
        assertThat(result.status()).as(result.out()).isNotZero();
        assertThat(result.err()).hasLineCount(1);
        return result.err();
    }
}
