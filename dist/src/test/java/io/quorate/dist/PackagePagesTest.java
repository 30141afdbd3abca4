package io.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.SourceTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that each {@code package-info.java} names only classes that exist. */
@Tag("gate")
class PackagePagesTest {
    /** Two capitals in one word: a class, and neither the start of a sentence nor an abbreviation. */
    private static final Pattern CLASS = Pattern.compile("\\b[A-Z][a-z0-9]+(?:[A-Z][a-z0-9]*)+\\b");

    private static final Pattern CODE = Pattern.compile("\\{@(?:code|link)\\s+(?:[a-z]+\\.)*([A-Z]\\w*[a-z]\\w*)[}#.]");

    /** Classes of libraries, and names of formats and languages. */
    private static final Set<String> OTHERS = Set.of(
            "WebSocket",
            "WebSockets",
            "CometBFT",
            "OpenRPC",
            "OpenSSH",
            "RocksDB",
            "TypeScript",
            "SslHandler",
            "IdleStateHandler",
            "IllegalArgumentException");

    private static final List<Path> SOURCES = SourceTree.files(".*/src/(main|test)/java/.*\\.java");

    @Test
    void packagePagesNameOnlyClassesThatExist() {
        Set<String> classes = SOURCES.stream()
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .collect(Collectors.toSet());
        List<String> unknown = new ArrayList<>();
        int pages = 0;
        for (Path file : SOURCES) {
            if (file.endsWith("package-info.java")) {
                pages++;
                String page = SourceTree.read(file);
                String text = page.substring(0, page.lastIndexOf("*/") + 2);
                for (Pattern pattern : List.of(CLASS, CODE)) {
                    for (Matcher found = pattern.matcher(text); found.find(); ) {
                        String name = found.group(found.groupCount());
                        if (!classes.contains(name) && !OTHERS.contains(name)) {
                            unknown.add(file + " names " + name);
                        }
                    }
                }
            }
        }
        assertThat(pages).isGreaterThan(50);
        assertThat(unknown).isEmpty();
    }

    /** The pictures in docs/internals/architecture.md name each step by its class. */
    @Test
    void thePathsThroughTheCodeNameClassesThatExist() {
        String page = SourceTree.read(Path.of("docs/internals/architecture.md"));
        String paths = page.substring(page.indexOf("## The way of a block"), page.indexOf("## Threads"));
        List<String> steps = Pattern.compile("(?m)^ +([A-Z]\\w+)(?:\\.\\w+)?  ")
                .matcher(paths)
                .results()
                .map(found -> found.group(1) + ".java")
                .toList();
        assertThat(steps).hasSizeGreaterThan(30);
        assertThat(SOURCES.stream().map(file -> file.getFileName().toString())).containsAll(steps);
    }

    /** One name, one thing: a reader who searches for a class finds one. */
    @Test
    void noTwoClassesHaveOneName() {
        assertThat(SOURCES.stream()
                        .map(file -> file.getFileName().toString())
                        .filter(name -> !name.equals("package-info.java")))
                .doesNotHaveDuplicates();
    }
}
