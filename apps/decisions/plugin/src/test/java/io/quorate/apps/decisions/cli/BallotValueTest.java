package io.quorate.apps.decisions.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class BallotValueTest {
    @ParameterizedTest
    @ValueSource(strings = {"dark red", "dark red \r\n", "\uFEFF\tdark red\n\n"})
    void whatAnEditorDoesNotShowIsNoPartOfAVote(String saved) {
        Terminal terminal =
                new Terminal(new ByteArrayInputStream(saved.getBytes(UTF_8)), System.out, System.err, Map.of(), false);

        assertThat(CommandLine.populateCommand(new BallotValue(), "--value-file=-")
                        .read(terminal))
                .isEqualTo("dark red");
    }
}
