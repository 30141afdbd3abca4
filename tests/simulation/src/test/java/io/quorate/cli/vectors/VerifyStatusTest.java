package io.quorate.cli.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** verifying.md, The exit status. The tests of {@code quorate-verify} run the same cases. */
class VerifyStatusTest {
    private static final Path CASES = Path.of("src/test/resources/verify");
    private static final List<ObjectNode> VECTORS = Stream.of("receipts", "approvals", "exports")
            .flatMap(file -> Vectors.cases(file).stream())
            .toList();

    static List<String> cases() throws IOException {
        return Files.readAllLines(CASES.resolve("cases.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theStatusIsZeroOnlyForTheAnswerThatWasAskedFor(String line, @TempDir Path directory) throws IOException {
        List<String> columns =
                Stream.of(line.split("\\|", -1)).map(String::strip).toList();
        String words = "verify --json " + arguments(columns.get(2), columns.get(3), directory);

        CommandResult result = CommandResult.of(words.strip().split(" "));

        assertThat(result.status()).as("%s: %s", line, result).isEqualTo(Integer.parseInt(columns.get(0)));
        if (!columns.get(1).isEmpty()) {
            JsonNode json = Json.read(result.out().getBytes(UTF_8));
            assertThat(json.path("proven").asBoolean()).as(line).isTrue();
            assertThat(json.path(json.has("cause") ? "cause" : "answer").asString())
                    .as(line)
                    .isEqualTo(columns.get(1));
        }
    }

    private static String arguments(String receipt, String options, Path directory) throws IOException {
        if (receipt.endsWith(".receipt")) {
            return CASES.resolve(receipt) + " --chain " + CASES.resolve("genesis.json") + " " + options;
        }
        JsonNode vector = VECTORS.stream()
                .filter(candidate -> Vectors.text(candidate, "name").equals(receipt))
                .findFirst()
                .orElseThrow();
        Path file = Files.write(
                directory.resolve("receipt"),
                Vectors.bytes(vector, vector.has("exportHex") ? "exportHex" : "receiptHex"));
        String approval = "--policy " + vector.path("policy").asString() + " --request "
                + vector.path("request").asString()
                + vector.path("subjects")
                        .valueStream()
                        .map(subject -> " --subject " + Vectors.text(subject, "name") + "=sha256:"
                                + Vectors.text(subject, "sha256"))
                        .collect(Collectors.joining());
        return file + " --chain ../../docs/spec/vectors/genesis/" + Vectors.text(vector, "genesis") + ".json "
                + options.replace("APPROVAL", approval);
    }
}
