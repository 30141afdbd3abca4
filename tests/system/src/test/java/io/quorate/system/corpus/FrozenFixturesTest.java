package io.quorate.system.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** compatibility.md, Fixtures: fixtures, golden encodings and vectors are only added to. */
class FrozenFixturesTest {
    private static final Path ROOT = Path.of("../..");
    private static final String FIXTURES = "tests/system/src/test/compatibility/";

    /** The name of that directory in the list, whose lines must never change. */
    private static final String LISTED_FIXTURES = "e2e/src/test/compatibility/";

    private static final String LIST = FIXTURES + "frozen.txt";
    private static final String ADDITIONS = "tests/system/target/frozen-additions.txt";

    /** Golden files in which each line is a case of its own. */
    private static final Set<String> LINE_BY_LINE = Set.of("failures.txt", "operations.txt", "results.txt");

    @Test
    void nothingFrozenHasChangedOrDisappeared() throws IOException {
        Set<String> lost = new LinkedHashSet<>(Files.readAllLines(ROOT.resolve(LIST)));
        lost.removeAll(entries());

        assertThat(lost)
                .withFailMessage(
                        "These have changed or disappeared. Restore them, and add new cases beside them:%n%s",
                        String.join("\n", lost))
                .isEmpty();
    }

    @Test
    void everythingNewIsFrozenToo() throws IOException {
        Set<String> added = entries();
        Files.readAllLines(ROOT.resolve(LIST)).forEach(added::remove);
        Files.write(ROOT.resolve(ADDITIONS), added);

        assertThat(added)
                .withFailMessage(
                        "If these are new, freeze them with: cat %s >>%s%n%s",
                        ADDITIONS, LIST, String.join("\n", added))
                .isEmpty();
    }

    /** A line with a name and a digest for each file, or for each case of a file that may get more cases. */
    private static Set<String> entries() throws IOException {
        Set<String> entries = new TreeSet<>();
        for (Path file : sources(ROOT)) {
            String path = ROOT.relativize(file).toString();
            String name = file.getFileName().toString();
            if (path.matches("docs/spec/vectors/[^/]+\\.json")) {
                for (JsonNode vector : new ObjectMapper().readTree(file.toFile())) {
                    entries.add(entry(
                            path + ": " + vector.get("name"), vector.toString().getBytes(UTF_8)));
                }
            } else if (path.matches("docs/spec/vectors/.+/.+|" + FIXTURES + "(corpus/.+|.+\\.tar\\.gz)")) {
                entries.add(entry(path.replace(FIXTURES, LISTED_FIXTURES), Files.readAllBytes(file)));
            } else if (path.matches(".+/src/test/resources/(golden/.+|io/quorate/.+\\.(txt|jar\\.gz))")) {
                // A golden file is listed without its directory, so that it can move with its test.
                if (LINE_BY_LINE.contains(name)) {
                    Files.readAllLines(file)
                            .forEach(line ->
                                    entries.add(entry("golden %s: %.48s".formatted(name, line), line.getBytes(UTF_8))));
                } else {
                    entries.add(entry("golden " + name, Files.readAllBytes(file)));
                }
            }
        }
        return entries;
    }

    private static String entry(String name, byte[] content) {
        return name + " " + Sha256.hash(content).toHex().substring(0, 16);
    }

    private static List<Path> sources(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(
                directory, child -> !child.getFileName().toString().matches("\\..*|target|node_modules"))) {
            for (Path child : children) {
                files.addAll(Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS) ? sources(child) : List.of(child));
            }
        }
        return files;
    }
}
