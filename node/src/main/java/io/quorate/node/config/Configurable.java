package io.quorate.node.config;

import io.quorate.node.errors.Problems;
import java.util.List;

/** The part of a {@code NodePlugin} that is needed before a node has its configuration. */
public interface Configurable {
    /** The application's settings. Each becomes an option, an environment variable and a key of the TOML file. */
    default List<Setting<?>> settings() {
        return List.of();
    }

    /** Adds the errors that the types of these settings do not find, such as a conflict of two. Reads no file. */
    default void checkSettings(Settings settings, Problems problems) {}
}
