package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The help of every command that is linked. */
class CommandHelpTest {
    static Set<String> commands() {
        return CommandModels.byName().keySet();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandHasHelpWithAnExample(String command) {
        CommandResult commandResult = CommandResult.of(command, "--help");

        assertThat(commandResult.status()).isZero();
        assertThat(commandResult.out())
                .contains("Example")
                .contains("  quorate ")
                .contains("-h, --help");
    }

    @Test
    void helpListsEveryCommandWithItsDescription() {
        CommandResult commandResult = CommandResult.of("--help");

        assertThat(commandResult.status()).isZero();
        assertThat(commands())
                .allSatisfy(id -> assertThat(commandResult.out()).containsPattern("(?m)^  " + id + " +[A-Z]"));
        assertThat(commandResult.out()).as("a heading without commands").doesNotContain(":\n\n");
    }
}
