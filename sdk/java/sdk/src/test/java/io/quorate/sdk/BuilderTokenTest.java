package io.quorate.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.sdk.QuorateException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuilderTokenTest {
    private static final String OLD = "a".repeat(32);
    private static final String NEW = "b".repeat(32);

    @AutoClose
    private final ScriptedNode node = ScriptedNode.failingWith("{'code':-32007}");

    private final QuorateBuilder builder = Quorate.builder().urls(node.url()).developmentChain("dev");

    BuilderTokenTest() throws IOException {}

    private static void assertDenied(Quorate quorate) {
        assertThat(catchThrowableOfType(QuorateException.class, quorate.log("@shared")::details)
                        .reason())
                .isEqualTo(Reason.DENIED);
    }

    @Test
    void eachRequestAsksTheFunction() {
        AtomicReference<String> token = new AtomicReference<>(OLD);
        try (Quorate quorate = builder.token(token::get).build()) {
            assertDenied(quorate);
            token.set(NEW + "\n");
            assertDenied(quorate);
            assertThat(node.tokens).containsExactly("Bearer " + OLD, "Bearer " + NEW);

            token.set("two words");
            assertDenied(quorate);
            assertThat(node.tokens).noneMatch(sent -> sent.contains("two"));
        }
    }

    @Test
    void eachRequestReadsTheFile(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("token");
        PrivateFile.replace(file, OLD.getBytes(UTF_8));
        try (Quorate quorate = builder.tokenFile(file).build()) {
            assertDenied(quorate);
            PrivateFile.replace(file, NEW.getBytes(UTF_8));
            assertDenied(quorate);
        }
        assertThat(node.tokens).containsExactly("Bearer " + OLD, "Bearer " + NEW);
    }
}
