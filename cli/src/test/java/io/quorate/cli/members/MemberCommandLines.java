package io.quorate.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs command lines against a cluster. In a line, DIR is the cluster's directory, {@code @x} calls the node of member
 * x, and {@code +x} signs as its owner without a question.
 */
record MemberCommandLines(InProcessCluster cluster, Path directory) {
    CommandResult run(String line) {
        return CommandResult.of(
                Stream.of(line.replaceAll(" \\+\\w+", "$0 --yes").split(" "))
                        .map(this::expand)
                        .toArray(String[]::new));
    }

    private String expand(String word) {
        if (word.startsWith("@")) {
            return "--rpc=" + cluster.node(word.substring(1)).rpcUrl();
        }
        if (word.startsWith("+")) {
            return "--owner-key=" + cluster.ownerKeyFile(word.substring(1));
        }
        return word.replace("DIR", directory.toString());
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

    /** Repeats a command until a line of its output has a match of a pattern. */
    void awaitOutput(String line, String pattern) throws InterruptedException {
        cluster.await(
                line + " prints " + pattern,
                () -> run(line).out().lines().anyMatch(Pattern.compile(pattern).asPredicate()));
    }
}
