package io.quorate.apps.approvals.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.profiles.CommandsWithProfiles;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings that approvals add to a profile (profiles.md). */
class ApprovalProfileTest extends CommandsWithProfiles {
    @Test
    void setChangesOnlyWhatItNamesAndKeepsOneKey() throws IOException {
        write("[profiles.work]\nchain = 'genesis.json'\nkey-file = 'me.json'\ninstance = 'ann'");
        Files.writeString(directory.resolve("it's.pub"), "");

        output("profile set work --rpc https://a,https://b --ssh-key DIR/it's.pub --unset instance");

        assertThat(output("profile show work").replace(directory.toString(), "DIR"))
                .isEqualTo("""
                        profile "work" in DIR/quorate/client.toml
                          rpc             https://a,https://b
                          chain           DIR/quorate/genesis.json
                          ssh-key         DIR/it's.pub
                        """);
        assertThat(file()).content().contains("chain = 'genesis.json'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            work --ssh-key missing.pub | --ssh-key missing.pub: no such file
            work --ssh-key pom.xml --key-file pom.xml | key-file and ssh-key are mutually exclusive
            work --policy acme/releases | expected a pin
            """)
    void setSavesNothingThatIsUnusable(String arguments, String message) {
        assertThat(error("profile set " + arguments)).contains(message);
        assertThat(file()).doesNotExist();
    }
}
