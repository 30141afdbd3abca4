package io.quorate.cli;

import io.quorate.cli.node.NodeRunner;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.TestKeyCost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Result of a command line that ran in this process, without standard input. */
public record CommandResult(int status, String out, String err) {
    /** Runs a command line without starting a node. */
    public static CommandResult of(String... words) {
        return of((config, keys, reloadConfig) -> {}, Map.of(), false, words);
    }

    /**
     * Runs a command line.
     *
     * @param runner called to run a node, if the command line asks for one
     * @param colour whether the output is a terminal
     */
    public static CommandResult of(
            NodeRunner runner, Map<String, String> environment, boolean colour, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment,
                colour);
        int status = Program.run(words, terminal, runner, TestKeyCost.CHEAP);
        return new CommandResult(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
