package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/** What a node tells its operator about one of its findings, for a test that then does what it says. */
public record Advice(String text) {
    /** Waits until the node has a finding with this code whose text contains these words. */
    public static Advice await(Rpc node, String code, String words) throws InterruptedException {
        List<Advice> found = new ArrayList<>();
        node.await("the finding " + code, () -> found.addAll(current(node, code, words)));
        return found.get(0);
    }

    /** Waits until the node has no such finding. */
    public static void awaitNone(Rpc node, String code, String words) throws InterruptedException {
        node.await(
                "the end of the finding " + code,
                () -> current(node, code, words).isEmpty());
    }

    private static List<Advice> current(Rpc node, String code, String words) throws InterruptedException {
        return node.result("consensus.health", Map.of())
                .required("findings")
                .valueStream()
                .filter(finding -> finding.path("code").asString().equals(code))
                .map(finding -> new Advice(finding.path("text").asString() + "; "
                        + finding.path("remedy").asString()))
                .filter(advice -> advice.text().contains(words))
                .toList();
    }

    /** Fails unless the advice has these words. */
    public void says(String words) {
        assertThat(text).contains(words);
    }

    /**
     * A command that the advice must name, as the shell passes it on, and without the word {@code quorate}.
     *
     * @param values each placeholder, such as {@code DIR}, followed by its value
     */
    public String command(String advised, String... values) {
        says("quorate " + advised);
        String command = advised.replace("'", "");
        for (int i = 0; i < values.length; i += 2) {
            command = command.replaceAll("\\b" + values[i] + "\\b", Matcher.quoteReplacement(values[i + 1]));
        }
        return command;
    }
}
