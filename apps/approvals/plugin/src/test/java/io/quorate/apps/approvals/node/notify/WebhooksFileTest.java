package io.quorate.apps.approvals.node.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** notifications.md, Setting up. */
class WebhooksFileTest {
    @TempDir
    Path directory;

    @Test
    void receiversAreKnownByTheirNames() throws IOException {
        Path file = TestReceiver.file(
                directory, TestReceiver.section("tickets", "standard", 1) + TestReceiver.section("chat", "slack", 2));
        assertThat(WebhooksFile.read(file)).hasToString("[tickets, chat]");
    }

    @Test
    void aFileThatOthersCanReadIsRefused() throws IOException {
        Path file = TestReceiver.file(directory, TestReceiver.section("chat", "slack", 1));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> WebhooksFile.read(file)).hasMessageContaining("chmod 600");
    }

    @Test
    void allErrorsAreReportedAtOnce() throws IOException {
        Path file = TestReceiver.file(directory, "[a]\nformat = 'standard'\n[b]\nurl = 'https://h/'");
        assertThatThrownBy(() -> WebhooksFile.read(file))
                .hasMessageContainingAll("3 problems", "a: set url", "a: set secret", "b: set format");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            https://h/HIDDEN | not valid TOML near line 1
            [a];url = https://h/HIDDEN | not valid TOML near line 2
            ;# HIDDEN | 1 to 16 sections
            url = 'https://h/HIDDEN' | a line [NAME]
            ['https://h/HIDDEN'] | a line [NAME]
            [a];HIDDEN = 1 | only the keys
            [a];format = 'HIDDEN' | set format
            [a];format = 'slack';url = 'ftp://h/HIDDEN' | set url
            [a];format = 'slack';url = 'https://h/HIDDEN x' | set url
            [a];format = 'slack';url = 'https://h:99999/HIDDEN' | set url
            [a];format = 'slack';url = 'https://me:HIDDEN@h/' | set url
            [a];format = 'slack';url = 'https://h/';secret = 'HIDDEN' | remove the secret
            [a];format = 'standard';url = 'https://h/HIDDEN' | set secret
            [a];format = 'standard';url = 'https://h/';secret = 'whsec_HIDDEN' | set secret
            [a];format = 'standard';url = 'https://h/';secret = 'whsec_HIDDEN!' | set secret
            """)
    void anErrorSaysWhatToDoAndQuotesNothing(String lines, String problem) throws IOException {
        Path file = TestReceiver.file(directory, lines.replace(';', '\n'));
        assertThatThrownBy(() -> WebhooksFile.read(file))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("HIDDEN")
                .hasNoCause();
    }
}
