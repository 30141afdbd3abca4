package io.quorate.cli.node;

import io.quorate.api.module.ModuleJar;
import io.quorate.api.module.rules.Refusal;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What {@code --print-config} says about the jar of a module. It runs none of the jar's code. */
final class JarComments {
    private JarComments() {}

    /** Comments of TOML. A jar that cannot be used is only reported, because the settings may be meant for another machine. */
    static Stream<String> of(Path file) {
        String text;
        try {
            text = describe(Chains.jar(file));
        } catch (OperatorException e) {
            text = String.valueOf(e.getMessage());
        }
        // The jar chooses the names of its classes and files, and TOML allows no control characters in a comment.
        return text.lines().map(line -> "# " + line.replaceAll("\\p{Cc}", "?"));
    }

    private static String describe(ModuleJar jar) {
        if (jar.isMetered()) {
            return jar.file() + " is checked and metered";
        }
        List<Refusal> calls = OperatorException.check("", jar::callsDependingOnJava);
        StringBuilder text =
                new StringBuilder(jar.file() + " is not metered; calls that depend on the version of Java: "
                        + (calls.isEmpty() ? "none found" : calls.size()));
        calls.forEach(call -> text.append("\n  ").append(call));
        return text.toString();
    }
}
