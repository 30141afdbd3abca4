package io.quorate.api.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/**
 * The version of this software, and the sources that it was built from.
 *
 * @param version such as {@code 0.1.0}
 * @param commit the abbreviated Git commit, with {@code -dirty} if the work tree had changes; {@code unknown} for a
 *     build outside a Git repository
 */
public record BuildInfo(String version, String commit) {
    /** The running build. */
    public static final BuildInfo CURRENT = load();

    private static BuildInfo load() {
        try (InputStream in = BuildInfo.class.getResourceAsStream("build.properties")) {
            Properties properties = new Properties();
            properties.load(Objects.requireNonNull(in, "build.properties is missing from the jar"));
            return of(properties);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static BuildInfo of(Properties properties) {
        String commit = properties.getProperty("commit", "");
        String suffix = Boolean.parseBoolean(properties.getProperty("dirty")) ? "-dirty" : "";
        // Maven leaves a placeholder where it has no value.
        return new BuildInfo(
                properties.getProperty("version", "unknown"),
                commit.matches("[0-9a-f]+") ? commit + suffix : "unknown");
    }

    /** Both in the form of Semantic Versioning: {@code 0.1.0+04d68e57a1}. */
    @Override
    public String toString() {
        return version + "+" + commit;
    }
}
