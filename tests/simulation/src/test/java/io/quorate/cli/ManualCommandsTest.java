package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Checks the manual's command blocks without running them: {@code sh} for what tests/system runs, {@code shell} for the rest.
 * Also checks the commands that the program's own messages and help name.
 */
class ManualCommandsTest {
    private static final Pattern RUNNABLE = Pattern.compile("(?m)^ *```sh\\b");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(?:sh|shell)\\b[^\n]*\n(.*?)^ *```");

    private static final Map<String, CommandSpec> MODELS = CommandModels.byName();

    /** A name counts only as a string, as {@code Document.of} takes it: a comment runs nothing. */
    @Test
    void everyPageWithARunnableBlockIsNamedByAnEndToEndTest() {
        String tests = SourceTree.files("tests/system/src/test/java/.*\\.java").stream()
                .map(SourceTree::read)
                .collect(Collectors.joining());

        assertThat(SourceTree.files("README\\.md|(apps/\\w+/)?docs/.*\\.md"))
                .filteredOn(page -> RUNNABLE.matcher(SourceTree.read(page)).find())
                .isNotEmpty()
                .filteredOn(page -> !tests.contains("\"" + Path.of("docs").relativize(page) + "\""))
                .as("pages with an sh block that no system test names: run the block, or fence it as shell")
                .isEmpty();
    }

    @Test
    void everyCommandAndOptionInAPageExists() {
        List<String> wrong = new ArrayList<>();
        int checked = 0;
        for (Path page : SourceTree.files(".*\\.md")) {
            for (List<String> call : BLOCK.matcher(SourceTree.read(page))
                    .results()
                    .flatMap(block -> ShellCommands.in(block.group(1)).stream())
                    .toList()) {
                checked++;
                unknownWord(call)
                        .ifPresent(word ->
                                wrong.add(page + ": " + word + " is unknown in: quorate " + String.join(" ", call)));
            }
        }
        assertThat(checked).isGreaterThan(100);
        assertThat(wrong).isEmpty();
    }

    @Test
    void everyCommandAndOptionInAMessageExists() {
        List<String> wrong = new ArrayList<>();
        int checked = 0;
        for (Path source : SourceTree.files("(?!examples/).*/src/main/java/.*\\.java")) {
            for (List<String> call : MentionedCommands.in(SourceTree.read(source))) {
                checked++;
                unknownWord(call)
                        .ifPresent(word -> wrong.add(source.getFileName() + ": " + word + " is unknown in: quorate "
                                + String.join(" ", call)));
            }
        }
        assertThat(checked).isGreaterThan(300);
        assertThat(wrong).isEmpty();
    }

    @Test
    void mentionsAreFoundAcrossConcatenationsAndEndWithTheirClause() {
        String source = """
                // "quorate comment"
                fail("run quorate log share " + name(log) + " --members a,b, or see quorate"
                        + " status; --other", '"', "(quorate key list)");
                """;

        assertThat(MentionedCommands.in(source))
                .containsExactly(
                        List.of("log", "share", "$VALUE", "--members", "a,b"),
                        List.of("status"),
                        List.of("key", "list"));
    }

    @ParameterizedTest
    @CsvSource({
        "vot --value yes, vot",
        "vote --value yes --topic lunch, --topic",
        "key make, make",
        "key generate --expect=yes, --expect=yes",
        "--alice --rpc-prot 9944, --rpc-prot"
    })
    void anUnknownCommandSubcommandOrOptionIsFound(String call, String unknown) {
        assertThat(unknownWord(List.of(call.split(" ")))).contains(unknown);
    }

    @Test
    void callsAreFoundWhereverTheShellWouldRunThem() {
        String script = """
                cat > file <<END
                quorate isn't called here, but here: $(quorate one --json | jq -r .id)
                END
                for name in a b; do scripts/quorate two $name; done  # quorate comment
                sudo -u quorate KEY=value quorate three '{"a;
                b"}' \\
                    --more >log 2>&1 &
                systemctl restart quorate && ! quorate four
                """;
        assertThat(ShellCommands.in(script))
                .containsExactly(
                        List.of("one", "--json"),
                        List.of("two", "$name"),
                        List.of("three", "'{\"a;\nb\"}'", "--more"),
                        List.of("four"));
    }

    private Optional<String> unknownWord(List<String> call) {
        if (call.isEmpty() || List.of("help", "-V", "--version").contains(call.get(0))) {
            return Optional.empty();
        }
        if (call.get(0).startsWith("-")) {
            return unknownArgument(MODELS.get("node"), call);
        }
        Optional<CommandSpec> command = Optional.ofNullable(MODELS.get(call.get(0)));
        return command.isEmpty()
                ? Optional.of(call.get(0))
                : unknownArgument(command.get(), call.subList(1, call.size()));
    }

    /** Picocli's own parser would also convert the values, which in a page are often variables or placeholders. */
    private static Optional<String> unknownArgument(CommandSpec command, List<String> words) {
        int at = 0;
        while (at < words.size()) {
            String word = words.get(at++);
            if (command.subcommands().containsKey(word)) {
                return unknownArgument(
                        command.subcommands().get(word).getCommandSpec(), words.subList(at, words.size()));
            }
            if (word.matches("--?[a-zA-Z].*")) {
                String name = word.split("=", 2)[0];
                OptionSpec option = command.optionsMap()
                        .getOrDefault(name, command.negatedOptionsMap().get(name));
                if (option == null) {
                    return Optional.of(word);
                }
                at += name.equals(word) ? option.arity().min() : 0;
            } else if (!command.subcommands().isEmpty()
                    && command.positionalParameters().isEmpty()
                    && !word.startsWith("$")) {
                return Optional.of(word);
            }
        }
        return Optional.empty();
    }
}
