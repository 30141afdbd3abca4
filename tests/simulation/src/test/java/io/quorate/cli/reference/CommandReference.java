package io.quorate.cli.reference;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the commands. An option that several commands share is described once. */
final class CommandReference {
    private static final List<String> UNIVERSAL = List.of("--help", "--verbose");

    /** Options that occur together, as one command defines them. */
    private record OptionSet(String name, String command, String pattern) {}

    private static final List<OptionSet> SETS = List.of(
            new OptionSet("client", "status", "--json|--profile|--rpc.*|--trusted-network"),
            new OptionSet("read", "decision show", "--consistency|--min-height"),
            new OptionSet("signing", "vote", "--chain|--key-file|--passphrase-file"),
            new OptionSet("owner", "member sign", "--chain|--owner-key|--passphrase-file|--yes"),
            new OptionSet("request", "validator leave", "--member|--out|--sequence|--valid-for"),
            new OptionSet("signer", "signer recover", "--base-path|--key-name"),
            new OptionSet("secret", "signer run", "--passphrase-file|--pin-file"),
            new OptionSet("module", "genesis new", "--module.*"),
            new OptionSet("parameter", "genesis new", "--block-interval|--delta|--epoch-duration|--max-block.*"));

    private final List<CommandSpec> commands;
    private final Map<String, List<String>> sets = new TreeMap<>();

    /** For each name, its most frequent description, if that occurs more than once. */
    private final Map<String, String> shared = new TreeMap<>();

    CommandReference(List<CommandSpec> commands) {
        this.commands = commands;
        for (OptionSet set : SETS) {
            List<String> items = commands.stream()
                    .filter(command -> title(command).equals(set.command()))
                    .flatMap(CommandReference::arguments)
                    .filter(argument -> name(argument).matches(set.pattern()))
                    .map(CommandReference::item)
                    .toList();
            assertThat(items).as("the options of %s", set).isNotEmpty();
            sets.put(set.name(), items);
        }
        Map<String, Integer> uses = new TreeMap<>();
        commands.stream()
                .flatMap(this::outsideSets)
                .filter(argument -> setOf(argument).isEmpty())
                .forEach(argument -> {
                    String item = item(argument);
                    int best = uses.getOrDefault(shared.getOrDefault(name(argument), ""), 1);
                    if (uses.merge(item, 1, Integer::sum) > best) {
                        shared.put(name(argument), item);
                    }
                });
    }

    Map<String, String> sections() {
        return Map.of(
                "commands", commands.stream().map(this::command).collect(joining("\n\n")),
                "sets",
                        sets.entrySet().stream()
                                .map(set -> "### " + set.getKey() + " options\n\n" + String.join("\n", set.getValue()))
                                .collect(joining("\n\n")),
                "shared", String.join("\n", shared.values()));
    }

    /** The words after {@code quorate}. */
    static String title(CommandSpec command) {
        return command.qualifiedName().substring("quorate ".length());
    }

    private String command(CommandSpec command) {
        List<String> own = new ArrayList<>();
        List<String> common = new ArrayList<>();
        setsOf(command).forEach(set -> common.add(link(set, set)));
        outsideSets(command).forEach(argument -> {
            Optional<String> set = setOf(argument);
            if (set.isPresent()) {
                common.add(link("`" + name(argument) + "`", set.get()));
            } else if (!shared.containsValue(item(argument))) {
                own.add(item(argument));
            } else if (argument.isOption()) {
                common.add(link("`" + name(argument) + "`", "other"));
            }
        });
        String positional = command.positionalParameters().stream()
                .map(parameter -> parameter.required() ? " " + name(parameter) : " [" + name(parameter) + "]")
                .collect(joining());
        return Markdown.paragraphs(
                (command.parent() == null ? "## " : "### ") + title(command) + positional,
                Markdown.text(String.join(" ", command.usageMessage().header()))
                        + (common.isEmpty() ? "" : " Options: " + String.join(", ", common) + "."),
                String.join("\n", own));
    }

    private static String link(String text, String set) {
        return "[" + text + "](#" + set + "-options)";
    }

    /** The sets of which the command has all options. */
    private List<String> setsOf(CommandSpec command) {
        List<String> items = arguments(command).map(CommandReference::item).toList();
        return sets.keySet().stream()
                .filter(set -> items.containsAll(sets.get(set)))
                .toList();
    }

    private Optional<String> setOf(ArgSpec argument) {
        String item = item(argument);
        return sets.keySet().stream()
                .filter(set -> sets.get(set).contains(item))
                .findFirst();
    }

    private Stream<ArgSpec> outsideSets(CommandSpec command) {
        List<String> whole = setsOf(command);
        return arguments(command)
                .filter(argument -> setOf(argument).filter(whole::contains).isEmpty());
    }

    private static Stream<ArgSpec> arguments(CommandSpec command) {
        if (title(command).equals("node")) {
            return Stream.empty(); // they are in settings.md
        }
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream().sorted(Comparator.comparing(OptionSpec::longestName)))
                .filter(argument -> !argument.hidden() && !UNIVERSAL.contains(name(argument)));
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private static String item(ArgSpec argument) {
        String value = argument.isOption() && argument.arity().max() > 0 ? "=" + argument.paramLabel() : "";
        boolean required = argument.isOption() && argument.required() && argument.group() == null;
        return "- `" + name(argument) + value + (required ? "` (required): " : "`: ")
                + Markdown.text(String.join(" ", argument.description()));
    }
}
