package io.quorate.cli.terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs a class of the tests in a process of its own. */
final class ChildMain {
    private ChildMain() {}

    static Process start(Class<?> main, String... arguments) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(Stream.concat(
                                Stream.of(java, "-cp", System.getProperty("java.class.path"), main.getName()),
                                Stream.of(arguments))
                        .toList())
                .start();
    }
}
