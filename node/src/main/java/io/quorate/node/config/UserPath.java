package io.quorate.node.config;

import io.quorate.api.settings.WrittenPath;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Map;

/** Reads a {@link WrittenPath}, and reports a wrong one to the operator. */
public final class UserPath {
    private UserPath() {}

    /** A path in an argument of this process; see {@link #of(String, Path, Map)}. */
    public static Path of(String text) {
        return of(text, Path.of(""));
    }

    /** The same for a path that begins at a directory if it is relative. */
    public static Path of(String text, Path directory) {
        return of(text, directory, System.getenv());
    }

    /**
     * The path that a text means.
     *
     * @param directory where a relative path begins
     * @throws OperatorException if it is ambiguous, or has a name that only a shell would expand
     */
    public static Path of(String text, Path directory, Map<String, String> environment) {
        return OperatorException.check(
                "",
                () -> FileErrors.explain("cannot reach " + text, () -> WrittenPath.of(text, directory, environment)));
    }
}
