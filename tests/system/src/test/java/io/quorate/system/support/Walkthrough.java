package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.ClusterNode;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows a page from top to bottom in one shell, as a reader does. Each {@code sh} block must succeed, and each
 * {@code sh refused} block must end with status 1. A {@code text} block directly below shows lines of its output.
 */
public final class Walkthrough {
    private static final Pattern STEP = Pattern.compile("(?ms)^```sh( refused)?\n(.*?)^```\n(?:\n```text\n(.*?)^```)?");
    private static final int FIRST_RPC_PORT = 9944;
    private static final String END_OF_STEP = "--- end of step";

    /** Spells out the default address, so that it is replaced like the others. */
    private static final String PRELUDE = """
            exec 2>&1
            quorate() {
              case "$*" in
                'key '* | 'genesis '* | 'verify '* | 'profile '* | *' --rpc '* | *' --profile '*) command quorate "$@" ;;
                *) command quorate "$@" --rpc http://127.0.0.1:9944 ;;
              esac
            }
            """;

    private Walkthrough() {}

    /** Runs the page with these nodes in place of a devnet's, and returns all that it printed. */
    public static String follow(Document page, Shell shell, List<ClusterNode> nodes)
            throws IOException, InterruptedException {
        return follow(page, shell, script -> withNodes(PRELUDE + script, nodes));
    }

    private static String withNodes(String script, List<ClusterNode> nodes) {
        String moved = script;
        for (int i = 0; i < nodes.size(); i++) {
            moved = moved.replace(
                    "127.0.0.1:" + (FIRST_RPC_PORT + i),
                    "127.0.0.1:" + nodes.get(i).rpcPort());
        }
        return moved;
    }

    /** Runs the page as one script, which {@code adapt} fits to the test, and returns all that it printed. */
    public static String follow(Document page, Shell shell, UnaryOperator<String> adapt)
            throws IOException, InterruptedException {
        List<MatchResult> steps = STEP.matcher(page.text()).results().toList();
        assertThat(steps).isNotEmpty();
        String script = steps.stream().map(Walkthrough::script).collect(Collectors.joining());

        Programs.Ran ran = shell.run(adapt.apply(script));

        assertThat(ran.status()).as("%s", ran).isZero();
        String[] outputs = ran.out().split(END_OF_STEP, -1);
        for (int i = 0; i < steps.size(); i++) {
            String shown = steps.get(i).group(3);
            if (shown != null) {
                assertShows(outputs[i], shown);
            }
        }
        return ran.out();
    }

    /** Each line that a page shows must be a line of the output. Three dots stand for any text. */
    public static void assertShows(String output, String shown) {
        for (String line : shown.lines().toList()) {
            assertThat(output)
                    .containsPattern(Stream.of(line.split("\\.{3}", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*", "(?m)^", "$")));
        }
    }

    private static String script(MatchResult step) {
        String commands = step.group(1) == null
                ? step.group(2)
                : "status=0\n{\n" + step.group(2) + "} || status=$?\ntest $status = 1\n";
        return commands + "echo '" + END_OF_STEP + "'\n";
    }
}
