package io.quorate.system.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.quorate.api.application.Applications;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** compatibility.md, Fixtures: this build executes the recorded blocks exactly as the release that recorded them. */
class BlockCorpusTest {
    private static final Path CORPUS = Path.of("src/test/compatibility/corpus");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The failures that are no transaction's result in the corpus, by code and variant, with the reason. */
    private static final Map<String, String> NOT_RECORDED = Map.of(
            "system UNKNOWN_SENDER 0",
            "such a sender makes the block invalid, and no block can make a key unknown",
            "quorum TOO_MANY_REVEALS 0",
            "only the admission to the mempool checks it",
            "approvals NO_SUCH_ATTEMPT 1",
            "only a query fails with it",
            "system INVALID_UPGRADE 0",
            "it needs a protocol version above 1 to be in force, and there is none",
            "system TOO_MANY_KEYS 1",
            "it can be reached, but only by 65,536 keys with their proofs, which take 6 MB");

    private static final Map<Path, Replayed> REPLAYED = new ConcurrentHashMap<>();

    private record Replayed(Set<String> required, Set<String> exercised) {}

    static List<Path> chains() throws IOException {
        try (Stream<Path> files = Files.walk(CORPUS)) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .map(CORPUS::relativize)
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("chains")
    void everyBlockHasItsRecordedOutcome(Path genesis) {
        REPLAYED.computeIfAbsent(genesis, BlockCorpusTest::replay);
    }

    @Test
    void everyOperationAndFailureIsRecorded() throws IOException {
        List<Replayed> all = chains().stream()
                .map(genesis -> REPLAYED.computeIfAbsent(genesis, BlockCorpusTest::replay))
                .toList();
        Set<String> missing = CorpusCoverage.required(Applications.modules().schemas());
        all.forEach(chain -> missing.addAll(chain.required()));
        all.forEach(chain -> missing.removeAll(chain.exercised()));

        assertThat(missing)
                .as("the cases that no chain has: record them as testing.md, The corpus of blocks, says")
                .containsExactlyInAnyOrderElementsOf(NOT_RECORDED.keySet());
    }

    /** Fails at the first block that differs, since all later ones depend on it. */
    private static Replayed replay(Path genesis) {
        Path file = CORPUS.resolve(genesis);
        try (InputStream in = new GZIPInputStream(Files.newInputStream(CorpusChain.blocksOf(file)))) {
            List<JsonNode> lines =
                    JSON.readerFor(JsonNode.class).<JsonNode>readValues(in).readAll();
            CorpusChain chain = new CorpusChain(file);
            compare(lines.get(0), chain.describeGenesis(), genesis::toString);
            Set<String> exercised = new TreeSet<>();
            for (int index = 1; index < lines.size(); index++) {
                JsonNode block = lines.get(index);
                String place = CorpusChain.blocksOf(genesis) + ", line " + (index + 1) + ", height "
                        + chain.height().next();
                List<Transaction> transactions = CorpusChain.transactions(block);
                JsonNode outcome = assertDoesNotThrow(() -> chain.execute(block), place);
                compare(
                        block.get("outcome"),
                        outcome,
                        () -> place + ", with the transactions "
                                + transactions.stream()
                                        .map(each -> CorpusCoverage.operations(chain, each))
                                        .toList());
                exercised.addAll(CorpusCoverage.exercised(chain, transactions, outcome));
            }
            return new Replayed(CorpusCoverage.required(chain.application().schemas()), exercised);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void compare(JsonNode recorded, JsonNode now, Supplier<String> place) {
        if (recorded.equals(now)) {
            return;
        }
        String differences = Stream.concat(recorded.propertyStream(), now.propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .filter(name -> !recorded.path(name).equals(now.path(name)))
                .map(name -> "\n  %s: recorded %s, now %s"
                        .formatted(
                                name,
                                recorded.path(name).asString("nothing"),
                                now.path(name).asString("nothing")))
                .collect(Collectors.joining());
        throw new AssertionError(place.get() + ":" + differences
                + "\nThis change can fork a chain. Undo it, or let it take effect only through an upgrade.");
    }
}
