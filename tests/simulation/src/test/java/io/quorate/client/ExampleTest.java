package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/**
 * Checks that the example in the Javadoc is part of a tested program, and that docs/build/java.md shows tested code and names
 * the right dependency.
 */
class ExampleTest {
    /** The example program of docs/build/java.md. A system test runs it against a network. */
    private static final Path PROGRAM =
            Path.of("../..", "examples/java/src/main/java/example/orders/VoteAndVerify.java");

    private static final Path DOCUMENTED =
            Path.of("../../sdk/java/decisions/src/main/java/io/quorate/apps/decisions/client/AboutDecision.java");

    private static final Path PAGE = Path.of("../../docs/build/java.md");
    private static final Path SDK = Path.of("sdk/java/sdk/pom.xml");

    /** The lines of code without indentation, empty lines, comments and output. */
    private static List<String> code(List<String> lines) {
        return lines.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("//") && !line.startsWith("System.out."))
                .toList();
    }

    @Test
    void theExampleInTheJavadocIsPartOfTheTestedProgram() throws IOException {
        List<String> documented = Files.readAllLines(DOCUMENTED);
        List<String> shown =
                documented.subList(documented.indexOf(" * <pre>{@code") + 1, documented.indexOf(" * }</pre>")).stream()
                        .map(line -> line.substring(2))
                        .toList();

        assertThat(code(shown)).hasSizeGreaterThan(10);
        assertThat(code(Files.readAllLines(PROGRAM))).containsSequence(code(shown));
    }

    @Test
    void theCodeOfTheJavaClientsPageIsThatOfTheExample() throws IOException {
        List<String> example = SourceTree.files("examples/java/src/.*\\.java").stream()
                .flatMap(file -> code(SourceTree.read(file).lines().toList()).stream())
                .toList();
        List<String> blocks = Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .toList();

        assertThat(blocks)
                .isNotEmpty()
                .allSatisfy(block ->
                        assertThat(example).containsSequence(code(block.lines().toList())));
    }

    @Test
    void theOneDependencyBringsEveryApplication() {
        String pom = SourceTree.read(SDK);

        assertThat(SourceTree.files("sdk/java/[^/]+/src/main/resources/META-INF/services/.*ApplicationLibrary"))
                .isNotEmpty()
                .allSatisfy(client -> assertThat(pom).contains(">" + client.getName(2) + "-client<"));
    }

    @Test
    void theDocumentedDependencyAndInstallCommandAreCorrect() throws Exception {
        Element pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(SourceTree.ROOT.resolve("sdk/java/shaded/pom.xml").toFile())
                .getDocumentElement();
        Element parent = (Element) pom.getElementsByTagName("parent").item(0);
        // The first artifactId is the parent's.
        String name = pom.getElementsByTagName("artifactId").item(1).getTextContent();

        assertThat(Files.readString(PAGE))
                .contains("""
                        <dependency>
                          <groupId>%s</groupId>
                          <artifactId>%s</artifactId>
                          <version>%s</version>
                        </dependency>
                        """.formatted(text(parent, "groupId"), name, text(parent, "version")))
                .contains("\nmvn -B -q -Prelease -pl :" + name + ",:sdk-junit -am -DskipTests install\n");
    }

    private static String text(Element element, String child) {
        return element.getElementsByTagName(child).item(0).getTextContent();
    }
}
