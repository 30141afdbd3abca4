package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import tools.jackson.databind.JsonNode;

/** {@code quorate verify} on the published vectors of log.md, Export. */
class ExportVectorsTest {
    private static final Path VECTORS = Path.of("../../../docs/spec/vectors");

    static Stream<Named<JsonNode>> vectors() throws IOException {
        return Json.read(Files.readAllBytes(VECTORS.resolve("exports.json")))
                .valueStream()
                .map(vector -> Named.of(vector.get("name").asString(), vector));
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void theVerdictIsThePublishedOne(JsonNode vector, @TempDir Path directory) throws IOException {
        Path file = Files.write(
                directory.resolve("export"),
                HexFormat.of().parseHex(vector.get("exportHex").asString()));
        Path genesis = VECTORS.resolve("genesis/" + vector.get("genesis").asString() + ".json");

        Stream<String> part =
                Stream.of("from", "to").filter(vector::has).map(bound -> "--" + bound + "=" + vector.get(bound));
        CommandResult result = CommandResult.of(Stream.concat(
                        Stream.of(
                                "verify",
                                file.toString(),
                                "--chain=" + genesis,
                                "--log=" + vector.get("log").asString(),
                                "--json"),
                        part)
                .toArray(String[]::new));

        assertThat(result.status()).as("%s", result).isEqualTo(vector.has("check") ? 1 : 0);
        if (!vector.has("check")) {
            List<JsonNode> lines = result.out()
                    .lines()
                    .map(line -> Json.read(line.getBytes(UTF_8)))
                    .toList();
            JsonNode verdict = lines.get(lines.size() - 1);
            assertThat(verdict.get("log").asString() + " " + verdict.get("first") + " " + verdict.get("last"))
                    .isEqualTo(vector.get("range").asString());
            assertThat(lines.subList(0, lines.size() - 1))
                    .map(entry -> entry.get("index") + ":" + entry.get("hash").asString())
                    .isEqualTo(vector.get("entries")
                            .valueStream()
                            .map(JsonNode::asString)
                            .toList());
        }
    }
}
