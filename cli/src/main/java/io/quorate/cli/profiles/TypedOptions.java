package io.quorate.cli.profiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The options of a command as they were typed, before picocli parses them. A word that names an option is always that
 * option, because picocli accepts neither abbreviations nor an option's name as a value.
 *
 * @param words the arguments up to {@code --} or the subcommand
 */
record TypedOptions(List<String> words, Optional<String> subcommand) {
    static TypedOptions of(CommandSpec command, List<String> arguments) {
        List<String> words = arguments.stream()
                .takeWhile(word -> !word.equals("--") && !command.subcommands().containsKey(word))
                .toList();
        return new TypedOptions(
                words, arguments.stream().skip(words.size()).findFirst().filter(word -> !word.equals("--")));
    }

    boolean asksForHelp() {
        return words.contains("-h") || words.contains("--help");
    }

    boolean has(String option) {
        return words.stream().anyMatch(word -> word.equals(option) || word.startsWith(option + "="));
    }

    /** The value of each occurrence of an option. */
    List<String> values(String option) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).startsWith(option + "=")) {
                values.add(words.get(i).substring(option.length() + 1));
            } else if (words.get(i).equals(option) && i + 1 < words.size()) {
                values.add(words.get(i + 1));
            }
        }
        return values;
    }

    ClientSettings settings(List<ClientSetting> known) {
        ClientSettings settings = ClientSettings.NONE;
        for (ClientSetting setting : known) {
            List<String> values = setting.kind() == ClientSetting.Kind.SWITCH && words.contains(setting.option())
                    ? List.of("true")
                    : values(setting.option());
            if (!values.isEmpty()) {
                settings = settings.with(setting, String.join(",", values));
            }
        }
        return settings;
    }
}
