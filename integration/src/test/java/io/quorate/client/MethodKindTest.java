package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.MethodKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A read that the client takes for a write is not retried, and does not see the client's own earlier writes. */
class MethodKindTest {
    @Test
    void exactlyTheMethodsThatTakeAConsistencyAreReads() throws IOException {
        JsonNode methods = Json.read(Files.readAllBytes(Path.of("../node/src/test/resources/rpc/openrpc.json")))
                .get("methods");

        assertThat(methods)
                .isNotEmpty()
                .allSatisfy(method -> assertThat(
                                MethodKind.of(method.get("name").textValue()) == MethodKind.READ)
                        .as(method.get("name").textValue())
                        .isEqualTo(method.get("params").findValuesAsText("name").contains("consistency")));
    }
}
