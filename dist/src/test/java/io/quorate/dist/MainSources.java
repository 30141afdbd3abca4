package io.quorate.dist;

import io.quorate.cli.SourceTree;
import java.nio.file.Path;
import java.util.List;

/** The main sources of all modules, as paths of the form {@code ../MODULE/src/main/java/...}. */
final class MainSources {
    private MainSources() {}

    static List<Path> all() {
        return SourceTree.files("(?!examples/).+/src/main/java/.+\\.java").stream()
                .map(Path.of("..")::resolve)
                .toList();
    }
}
