package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.json.Json;
import io.quorate.node.cluster.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** access-log.md, Limits. */
@Timeout(60)
class AccessLogTest {
    @TempDir
    Path directory;

    private AccessLog open() {
        return AccessLog.open(directory, AccessLog.FILE_BYTES, InstantSource.system(), () -> 0);
    }

    private List<JsonNode> lines() throws IOException {
        return Files.readAllLines(directory.resolve("access.log")).stream()
                .map(line -> Json.read(line.getBytes(StandardCharsets.UTF_8)))
                .toList();
    }

    private long sum(String member) throws IOException {
        return lines().stream().mapToLong(line -> line.path(member).asLong(0)).sum();
    }

    @Test
    void tenPrivateFilesKeepTheNewestLines() throws IOException {
        RotatedFile file = new RotatedFile(directory, "a", 6);
        for (int line = 10; line < 50; line++) {
            file.append((line + "\n").getBytes(StandardCharsets.UTF_8));
        }

        assertThat(directory.toFile().list()).hasSize(10);
        assertThat(directory.resolve("a")).hasContent("48\n49\n");
        assertThat(directory.resolve("a.9")).hasContent("30\n31\n");
        assertThat(Files.getPosixFilePermissions(directory.resolve("a")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void neitherACutLineNorAnyTextMakesAnotherLine() throws IOException {
        Files.writeString(directory.resolve("access.log"), "{}");
        String text = "a\"}\n{\"token\":\"b\r\u001b[2K" + (char) 0x2028;
        try (AccessLog log = open()) {
            log.add(log.line().put("subject", text));
        }

        assertThat(lines())
                .extracting(line -> line.path("subject").asString(""))
                .containsExactly("", text);
        assertThat(Files.readString(directory.resolve("access.log"))).matches("[ -~\n]+");
    }

    @Test
    void strangersGetSixtyLinesAMinuteFromAnyNumberOfAddresses() throws IOException {
        try (AccessLog log = open()) {
            assertThat(IntStream.range(0, 100)
                            .filter(_ -> log.admitsStranger("one"))
                            .count())
                    .isEqualTo(10);
            assertThat(IntStream.range(0, 100)
                            .filter(host -> log.admitsStranger("host " + host))
                            .count())
                    .isEqualTo(50);
        }

        assertThat(sum("omitted")).isEqualTo(140);
    }

    @Test
    void eachLineOfABurstIsWrittenOrCounted() throws IOException {
        try (AccessLog log = open()) {
            ObjectNode line = Json.object().put("calls", 1);
            IntStream.range(0, 10_000).forEach(_ -> log.add(line));
        }

        assertThat(sum("calls") + sum("lost")).isEqualTo(10_000);
    }

    @Test
    void aFailedWriteIsReportedAndTheLogGoesOn() throws Exception {
        Path file = directory.resolve("access.log");
        try (AccessLog log = open()) {
            Files.delete(file);
            Files.createDirectory(file);
            assertThatThrownBy(this::open).hasMessageContaining("--access-log");
            log.add(log.line());
            Await.until(
                    "the loss",
                    () -> log.headroom().toString(),
                    () -> log.headroom().isShort());
            Files.delete(file);
            log.add(log.line().put("calls", 1));
        }

        assertThat(sum("lost")).isOne();
        assertThat(sum("calls")).isOne();
    }
}
