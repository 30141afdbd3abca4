package io.quorate.cli.options;

import java.lang.reflect.AnnotatedElement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A command with subcommands, of which picocli gets to see only the one that runs: reading the options of all takes longer than
 * running one. Its annotation must say {@code addMethodSubcommands = false}.
 */
public interface CommandGroup {
    /** The subcommands other than its annotated methods. Each has an annotation with its name. */
    default List<Object> subcommands() {
        return List.of();
    }

    /** The command with only this subcommand, or with all if it has none of this name. */
    default CommandSpec specification(String wanted) {
        Map<String, Object> all = new LinkedHashMap<>();
        CommandLine.getCommandMethods(getClass(), null).forEach(method -> all.put(name(method), method));
        subcommands().forEach(subcommand -> all.put(name(subcommand.getClass()), subcommand));
        if (all.containsKey(wanted)) {
            all.keySet().retainAll(Set.of(wanted));
        }
        CommandSpec specification = CommandSpec.forAnnotatedObject(this);
        all.forEach((name, subcommand) -> specification.addSubcommand(name, new CommandLine(subcommand)));
        return specification;
    }

    private static String name(AnnotatedElement subcommand) {
        return subcommand.getAnnotation(Command.class).name();
    }
}
