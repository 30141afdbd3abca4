package io.quorate.api.settings;

import io.quorate.api.text.Nearest;
import io.quorate.crypto.file.FilePresence;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a path that a person wrote where no shell expands it: after {@code --option=}, in a file, or in a variable of
 * a service (install.md, Paths). Taken literally, {@code ~/data} would put keys into a directory named {@code ~}.
 */
public final class WrittenPath {
    private static final Set<String> HOME = Set.of("~", "$HOME", "${HOME}");
    private static final Pattern VARIABLE = Pattern.compile("\\$[A-Za-z_{]");

    private WrittenPath() {}

    /**
     * The path that a text means.
     *
     * @param directory where a relative path begins
     * @throws IllegalArgumentException if it is ambiguous, or has a name that only a shell would expand
     * @throws IOException if that depends on a file which cannot be reached
     */
    public static Path of(String text, Path directory, Map<String, String> environment) throws IOException {
        Path written;
        try {
            written = Path.of(text);
        } catch (InvalidPathException e) {
            throw refusal(text, "is not a path");
        }
        String first = written.isAbsolute() ? "" : written.getName(0).toString();
        if (!HOME.contains(first)) {
            return literal(text, directory, written);
        }
        Path home = Optional.ofNullable(environment.get("HOME"))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .or(() -> Optional.of(Path.of(System.getProperty("user.home"))).filter(Path::isAbsolute))
                .orElseThrow(() -> refusal(text, "needs a home directory: set HOME, or write the whole path"));
        Path expanded =
                literal(text, home, Path.of(text.substring(first.length()).replaceFirst("^/+", "")));
        if (FilePresence.exists(directory.resolve(written))) {
            throw refusal(
                    text,
                    "is ambiguous, because a directory is named " + first + ": write "
                            + directory.resolve(written).toAbsolutePath() + " for what is in it, or " + expanded);
        }
        return expanded;
    }

    /** An existing file may have any name, such as {@code Outer$Inner.class}. */
    private static Path literal(String text, Path directory, Path written) throws IOException {
        Path reached = written.isAbsolute() ? Path.of("/") : directory;
        boolean isFirst = !written.isAbsolute();
        for (Path name : written) {
            reached = reached.resolve(name);
            boolean isForShell = VARIABLE.matcher(name.toString()).find()
                    || (isFirst && name.toString().startsWith("~"));
            if (isForShell && !FilePresence.exists(reached)) {
                throw refusal(
                        text,
                        "has the name " + Nearest.shortened(name.toString()) + ", which only a shell expands:"
                                + " write it out, or begin the path with ~/ for your home directory");
            }
            isFirst = false;
        }
        return reached;
    }

    private static IllegalArgumentException refusal(String text, String problem) {
        return new IllegalArgumentException("\"" + Nearest.shortened(text) + "\" " + problem);
    }
}
