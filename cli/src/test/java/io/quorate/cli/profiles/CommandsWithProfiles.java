package io.quorate.cli.profiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands with a file of profiles of their own. In a command line, DIR stands for the directory. */
public abstract class CommandsWithProfiles {
    protected final Map<String, String> environment = new HashMap<>();

    @TempDir
    protected Path directory = Path.of("");

    @BeforeEach
    protected void chooseTheFile() {
        environment.put("XDG_CONFIG_HOME", directory.toString());
    }

    protected Path file() {
        return directory.resolve("quorate/client.toml");
    }

    protected void write(String toml) throws IOException {
        Files.createDirectories(directory.resolve("quorate"));
        Files.writeString(file(), toml);
    }

    protected CommandResult run(String line) {
        return CommandResult.of(
                (config, keys, reload) -> {},
                environment,
                false,
                line.replace("DIR", directory.toString()).split(" "));
    }

    protected String output(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    protected String error(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.out()).isNotZero();
        assertThat(result.err()).hasLineCount(1);
        return result.err().replace(file().toString(), "FILE");
    }
}
