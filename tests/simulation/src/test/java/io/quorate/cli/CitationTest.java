package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.PeerIds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that citations between the code and the documentation are complete and correct. */
class CitationTest {
    private static final String FOLDERS = "(apps/\\w+/|simulator/|tests/system/)?docs";
    private static final Pattern HEADING = Pattern.compile("(?m)^(#{1,4}) (.+?)\\s*$");
    private static final Pattern PAGE_PATH = Pattern.compile("\\b" + FOLDERS + "/[\\w/-]+\\.md(#[\\w-]+)?");
    private static final String MANUAL = FOLDERS + "/.*\\.md";

    private static final Pattern BOOTNODE = Pattern.compile("--bootnodes /ip4/127\\.0\\.0\\.1/tcp/30333/p2p/(\\w+)");

    private final Map<String, List<String>> headings = headings("#{1,4}");

    @Test
    void everyRuleOfConsensusIsCitedWhereItIsApplied() {
        TreeSet<String> uncited = new TreeSet<>(headings("###").get("consensus.md"));
        assertThat(uncited).as("the rules of consensus.md").contains("Notarize", "Persist before send");
        for (Path file : SourceTree.files("protocol/src/main/java/.*\\.java")) {
            Citations.in(SourceTree.read(file), headings).stream()
                    .filter(citation -> citation.page().equals("consensus.md"))
                    .forEach(citation -> citation.headings().forEach(uncited::remove));
        }
        assertThat(uncited).as("rules of consensus.md that no code cites").isEmpty();
    }

    @Test
    void everyCitationNamesAPageAndARuleThatExist() {
        List<String> wrong = new ArrayList<>();
        for (Path file : SourceTree.files("(?!examples/).+/src/main/java/.*\\.java")) {
            for (Citations.Citation citation : Citations.in(SourceTree.read(file), headings)) {
                if (!headings.containsKey(citation.page())) {
                    wrong.add(file + " cites docs/" + citation.page() + ", which is not there");
                }
                citation.unknown()
                        .ifPresent(
                                name -> wrong.add(file + " cites no heading of " + citation.page() + " with: " + name));
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void everyLinkInAMarkdownFileIsValid() {
        assertThat(SourceTree.files(".*\\.md").stream()
                        .flatMap(page -> links(page).stream()
                                .filter(link -> !linkExists(page, link))
                                .map(link -> page + " links to " + link)))
                .isEmpty();
    }

    @Test
    void everyPageThatCodeScriptsOrConfigurationNameExists() {
        String named =
                "(?!.*/src/test/)(.*/src/.*|(scripts|config|deploy|\\.ci|\\.github|\\.mvn)/.*|Dockerfile|.*pom\\.xml)";
        assertThat(SourceTree.files(named).stream()
                        .flatMap(file -> PAGE_PATH
                                .matcher(SourceTree.read(file))
                                .results()
                                .map(MatchResult::group)
                                .filter(path -> !linkExists(Path.of("README.md"), path))
                                .map(path -> file + " names " + path)))
                .isEmpty();
    }

    /** Code cites a page by its file name alone. */
    @Test
    void noTwoPagesHaveOneName() {
        assertThat(SourceTree.files(MANUAL))
                .map(page -> page.getFileName().toString())
                .filteredOn(name -> !name.equals("README.md"))
                .doesNotHaveDuplicates();
    }

    @Test
    void theIndexLinksToEveryPage() {
        Path index = Path.of("docs/README.md");
        // The index links an application once, and that links its further pages.
        List<Path> linked = Stream.concat(Stream.of(index), SourceTree.files("apps/\\w+/README\\.md").stream())
                .flatMap(page -> links(page).stream().map(link -> fileOf(page, link)))
                .toList();
        assertThat(SourceTree.files(MANUAL))
                .filteredOn(page -> !page.equals(index) && !linked.contains(page))
                .as("pages that %s does not link to", index)
                .isEmpty();
    }

    @Test
    void citationsAreFoundAcrossLinesAndInLists() {
        Map<String, List<String>> known = Map.of("consensus.md", List.of("Relay", "Fetch", "Blocks and execution"));
        String source = """
                /**
                 * See consensus.md,
                 * Relay and Fetch. */
                // consensus.md, Blocks and
                // execution: why
                // consensus.md, Relay, which is why
                // consensus.md, Relay and Nonsense
                // consensus.md, Relays
                // consensus.md tells
                """;
        assertThat(Citations.in(source, known))
                .containsExactly(
                        new Citations.Citation("consensus.md", List.of("Relay", "Fetch"), Optional.empty()),
                        new Citations.Citation("consensus.md", List.of("Blocks and execution"), Optional.empty()),
                        new Citations.Citation("consensus.md", List.of("Relay"), Optional.empty()),
                        new Citations.Citation(
                                "consensus.md",
                                List.of("Relay"),
                                Optional.of("Nonsense consensus.md, Relays consensus.md tells")),
                        new Citations.Citation("consensus.md", List.of(), Optional.of("Relays consensus.md tells")),
                        new Citations.Citation("consensus.md", List.of(), Optional.empty()));
    }

    @Test
    void theBootnodeOfTheFirstNetworkIsAlice() {
        String id = PeerIds.of(DevelopmentKeys.ALICE.node().publicKey()).text();
        assertThat(SourceTree.files("README\\.md|docs/start\\.md").stream()
                        .flatMap(page -> BOOTNODE.matcher(SourceTree.read(page)).results())
                        .map(match -> match.group(1)))
                .isNotEmpty()
                .containsOnly(id);
    }

    /** The targets of a page's links within the repository. */
    private static List<String> links(Path page) {
        return PageText.links(SourceTree.read(page));
    }

    private static Path fileOf(Path page, String target) {
        String path = target.split("#", 2)[0];
        return path.isEmpty() ? page : page.resolveSibling(path).normalize();
    }

    private static boolean linkExists(Path page, String target) {
        int hash = target.indexOf('#');
        Path file = fileOf(page, target);
        if (!Files.exists(SourceTree.ROOT.resolve(file))) {
            return false;
        }
        return hash < 0
                || headingsOf(file, "#{1,4}").stream()
                        .map(heading -> heading.toLowerCase(java.util.Locale.ROOT)
                                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                                .replace(' ', '-'))
                        .anyMatch(target.substring(hash + 1)::equals);
    }

    private Map<String, List<String>> headings(String level) {
        Map<String, List<String>> byPage = new TreeMap<>();
        for (Path page : SourceTree.files(MANUAL)) {
            byPage.put(page.getFileName().toString(), headingsOf(page, level));
        }
        return byPage;
    }

    private static List<String> headingsOf(Path file, String level) {
        return HEADING.matcher(PageText.prose(SourceTree.read(file)))
                .results()
                .filter(match -> match.group(1).matches(level))
                .map(match -> match.group(2))
                .toList();
    }
}
