package io.quorate.api.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    private static final String PRODUCT = "quorate/";
    private static final Pattern USER_AGENT = Pattern.compile(PRODUCT + "([0-9A-Za-z.-]+)\\+([0-9A-Za-z.-]+)");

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

    /** The build that a peer claims; empty if it names another program, or has another form. */
    public static Optional<BuildInfo> fromUserAgent(String text) {
        Matcher parts = USER_AGENT.matcher(text);
        return parts.matches() ? Optional.of(new BuildInfo(parts.group(1), parts.group(2))) : Optional.empty();
    }

    /** How a node names its software to peers: {@code quorate/0.1.0+04d68e57a1}. */
    public String userAgent() {
        return PRODUCT + this;
    }

    /** Both in the form of Semantic Versioning: {@code 0.1.0+04d68e57a1}. */
    @Override
    public String toString() {
        return version + "+" + commit;
    }
}
