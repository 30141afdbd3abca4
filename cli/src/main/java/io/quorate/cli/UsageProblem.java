package io.quorate.cli;

import io.quorate.api.text.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Says why a command line cannot be parsed, and shows a form that works.
 *
 * @param commands the names of all commands if none was named, so that the words went to the default command
 */
record UsageProblem(ParameterException failure, List<String> words, List<String> commands) {
    String text() {
        String name = command().qualifiedName();
        return name.replaceFirst("^quorate ", "") + ": " + problem() + " (see " + name + " --help)";
    }

    private CommandSpec command() {
        return failure.getCommandLine().getCommandSpec();
    }

    private String problem() {
        if (failure instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().getFirst();
            return word.startsWith("-") ? unknownOption(word) : unexpected(word);
        }
        // Picocli reports a missing option before an unknown one, which may be the same option misspelt.
        return words.stream()
                .takeWhile(word -> failure instanceof MissingParameterException && !word.equals("--"))
                .filter(word ->
                        word.matches("(?s)-[^0-9].*") && !command().optionsMap().containsKey(withoutValue(word)))
                .filter(word -> optionBefore(word)
                        .filter(option -> option.arity().min() > 0)
                        .isEmpty())
                .findFirst()
                .map(this::unknownOption)
                .orElseGet(this::reworded);
    }

    /** The advice if options were written before the name of their command. */
    private Optional<String> lateCommand() {
        String parent = commands.isEmpty() ? command().qualifiedName() : "quorate";
        return words.stream()
                .filter((commands.isEmpty() ? subcommands() : commands)::contains)
                .findFirst()
                .map(name -> "; options follow their command: write " + parent + " " + name + " [OPTIONS]");
    }

    private String unexpected(String word) {
        if (!subcommands().isEmpty()) {
            return "unknown subcommand \"" + word + "\"; " + Nearest.hint(word, subcommands());
        }
        String problem = "unexpected argument \"" + word + "\"";
        if (commands.contains(word)) {
            return problem + lateCommand().orElse("");
        }
        Optional<OptionSpec> flag =
                optionBefore(word).filter(option -> option.arity().max() == 0);
        if (flag.isPresent() && (arguments().isEmpty() || word.matches("true|false"))) {
            return problem + "; " + takesNoValue(flag.get().longestName());
        }
        return arguments().isEmpty()
                ? problem
                : problem + "; the arguments are " + arguments() + ", so put one that has spaces in quotes";
    }

    private Optional<OptionSpec> optionBefore(String word) {
        int at = words.lastIndexOf(word);
        return at > 0 ? Optional.ofNullable(command().optionsMap().get(words.get(at - 1))) : Optional.empty();
    }

    private String unknownOption(String word) {
        String bare = withoutValue(word);
        List<String> options = command().options().stream()
                .filter(option -> !option.hidden())
                .flatMap(option -> Stream.of(option.names()))
                .filter(option -> option.startsWith("--"))
                .toList();
        String problem = "unknown option " + bare;
        if (bare.equals("--dev") && options.containsAll(List.of("--chain", "--tmp"))) {
            // Users of Substrate type this, and the nearest option would be --dave.
            return problem + "; for a development chain with one validator, use --chain dev --tmp";
        }
        if (bare.equals("--development-key") && options.contains("--alice")) {
            return problem + "; write the name as an option, such as --alice";
        }
        String asArgument = arguments().isEmpty()
                ? ""
                : "; if it is an argument, write " + command().qualifiedName() + " [OPTIONS] -- " + arguments();
        return problem
                + Nearest.to(bare, options)
                        .map(near -> "; did you mean " + near + "?")
                        .or(this::lateCommand)
                        .orElse(asArgument);
    }

    /** Picocli's own message, without the names of Java's types. */
    private String reworded() {
        String text = String.valueOf(failure.getMessage()).strip();
        if (text.equals("Missing required subcommand")) {
            return "missing required subcommand; expected one of " + String.join(", ", subcommands());
        }
        text = text.replaceFirst("' is not an? (int|long)$", "' is not a whole number in range, such as 1000")
                .replaceFirst("' is not a double$", "' is not a number, such as 2.5")
                .replaceFirst("^option '(\\S+)'.* should be specified without '.*' parameter$", takesNoValue("$1"));
        return text.isEmpty() ? text : Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }

    private static String takesNoValue(String option) {
        return option + " takes no value: write " + option + " alone, or leave it out";
    }

    private static String withoutValue(String option) {
        return option.split("=", 2)[0];
    }

    private List<String> subcommands() {
        return command().subcommands().keySet().stream().sorted().toList();
    }

    private String arguments() {
        return command().positionalParameters().stream()
                .map(PositionalParamSpec::paramLabel)
                .collect(Collectors.joining(" "));
    }
}
