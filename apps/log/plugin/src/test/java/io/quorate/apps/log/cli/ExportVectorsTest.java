package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code quorate verify} on the published vectors of log.md, Export. */
class ExportVectorsTest {
    private static final Path VECTORS = Path.of("../../../docs/spec/vectors");

    static Stream<Named<JsonNode>> vectors() throws IOException {
        return Json.read(Files.readAllBytes(VECTORS.resolve("exports.json")))
                .valueStream()
                .map(vector -> Named.of(vector.get("name").asText(), vector));
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void theVerdictIsThePublishedOne(JsonNode vector, @TempDir Path directory) throws IOException {
        Path file = Files.write(
                directory.resolve("export"),
                HexFormat.of().parseHex(vector.get("exportHex").asText()));
        Path genesis = VECTORS.resolve("genesis/" + vector.get("genesis").asText() + ".json");

        CommandResult result = CommandResult.of(
                "verify",
                file.toString(),
                "--chain=" + genesis,
                "--log=" + vector.get("log").asText(),
                "--json");

        assertThat(result.status()).as("%s", result).isEqualTo(vector.has("check") ? 1 : 0);
        if (!vector.has("check")) {
            List<JsonNode> lines = result.out()
                    .lines()
                    .map(line -> Json.read(line.getBytes(UTF_8)))
                    .toList();
            JsonNode verdict = lines.get(lines.size() - 1);
            assertThat(verdict.get("log").asText() + " " + verdict.get("first") + " " + verdict.get("last"))
                    .isEqualTo(vector.get("range").asText());
            assertThat(lines.subList(0, lines.size() - 1))
                    .map(entry -> entry.get("index") + ":" + entry.get("hash").asText())
                    .isEqualTo(vector.get("entries")
                            .valueStream()
                            .map(JsonNode::asText)
                            .toList());
        }
    }
}
