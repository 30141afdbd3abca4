package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.crypto.keystore.ScryptCost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;

/** Rules that hold for all commands, including those of applications, so that a new command cannot forget one. */
class EveryCommandTest {
    /** What these do can halt the chain, get a validator slashed, or undo a revocation. */
    private static final String DANGEROUS = "key (protection resume|restore)|peers ban|validator (join|leave|unjail)"
            + "|member (add-key|replace-consensus-key|replace-owner|revoke-key|set-addresses|submit)"
            + "|proposal (approve|new|withdraw)|log share|testnet|genesis (new|verify)|restart (apply|plan)";

    /** These read, write data as any client may, create new files, or refuse outright what is dangerous. */
    private static final String HARMLESS =
            "abci|approve|bench|block|call|devnet|diagnose|equivocate|forensics|gate|inspect|node|query"
                    + "|receipt|reject|replay|request|simulate|status|verify|vote|withdraw"
                    + "|approval( (cancel|list|prune|show))?|decision( (commit|list|open|reveal|show))?|genesis( show)?"
                    + "|instance( (register|revoke))?|key( (backup|export|generate|import|inspect|list|protection( (ex|im)port)?|rotate))?"
                    + "|kv( (delete|get|list|put|watch))?|log( (append|export|follow|key|list|read|show|trim))?"
                    + "|member( (adopt|list|new|new-node|prove-key|show|sign))?|peers( (add|bans|unban))?"
                    + "|policy( (amend|create|lift|revoke|show))?|profile( (list|remove|set|show))?|proposal( (list|parameters|show))?"
                    + "|restart|signer( (lower-floor|new-key|prove|recover|run|show))?"
                    + "|snapshot( (create|export|import|list|verify))?|token( (create|invite|list|revoke))?|tx( list)?"
                    + "|validator( status)?|webhook( test)?";

    /** These call a node, and change nothing there. */
    private static final String READING = "block|diagnose|forensics|gate|peers|query|receipt|status|tx"
            + "|\\w+ (bans|export|follow|get|list|parameters|read|show|status|watch)";

    /** Nothing listens there, so a command that gets as far as calling its node fails at once. */
    private static final String NO_NODE = "http://127.0.0.1:1";

    @TempDir
    private Path directory = Path.of("");

    private static String name(CommandSpec command) {
        return command.qualifiedName().replaceFirst("^quorate ", "");
    }

    @Test
    void everyCommandIsKnownToBeHarmlessOrTakesForce() {
        assertThat(CommandModels.all()).allSatisfy(command -> {
            assertThat(name(command))
                    .as("decide whether this command can do harm; if so, let it use Force")
                    .matches(!command.optionsMap().containsKey("--force") ? HARMLESS : DANGEROUS);
        });
    }

    /** bench takes no saved settings. profile set only saves the option. */
    @Test
    void everyCommandThatChangesSomethingAtANodeTakesItsChain() {
        assertThat(CommandModels.all().stream()
                        .filter(command -> command.optionsMap().containsKey("--rpc"))
                        .filter(command -> ExpectedChain.of(command).isEmpty())
                        .filter(command -> command.requiredArgs().stream()
                                .noneMatch(required -> required.equals(command.findOption("--chain"))))
                        .map(EveryCommandTest::name))
                .as("give the command an ExpectedChain")
                .allMatch(name -> name.matches(READING + "|bench|profile set"));
    }

    @Test
    void noCommandSucceedsIfItsOutputCannotBeWritten() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException("No space left on device");
            }
        };
        List<String> lines = new ArrayList<>(List.of("key inspect --alice", "genesis show dev", "--version"));
        CommandModels.all().forEach(command -> lines.add(name(command) + " --help"));

        for (String line : lines) {
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            Terminal terminal = new Terminal(
                    new ByteArrayInputStream(new byte[0]),
                    new PrintStream(full, true, StandardCharsets.UTF_8),
                    new PrintStream(err, true, StandardCharsets.UTF_8),
                    Map.of(),
                    false);

            assertThat(Program.run(line.split(" "), terminal, (config, keys, reload) -> {}, ScryptCost.DEFAULT))
                    .as(line)
                    .isOne();
            assertThat(err.toString(StandardCharsets.UTF_8)).contains("cannot write to standard output");
        }
    }

    /** The examples in the help of the commands that take saved settings, except those that wait for a node or write a file. */
    private static List<String> examples() {
        return CommandModels.all().stream()
                .filter(command -> command.optionsMap().containsKey("--profile"))
                .flatMap(command -> Stream.of(command.usageMessage().footer())
                        .filter(line -> line.startsWith("  quorate " + name(command))))
                .map(line -> line.substring("  quorate ".length()).split("  | [<>|] ", 2)[0])
                .filter(line -> !line.matches(
                        "(gate|abci|log follow|kv watch).*|.*(--(follow|watch|wait|rpc|profile)\\b|\\\\).*"))
                .distinct()
                .toList();
    }

    /** The tutorial leaves such a profile as the default. */
    @Test
    void noExampleIsRefusedBecauseOfTheProfileOfAService() throws IOException {
        Path token = PrivateFile.write(
                directory.resolve("shop.token"), "ab".repeat(32).getBytes(StandardCharsets.UTF_8));
        Map<String, String> service = Map.of("XDG_CONFIG_HOME", directory.toString());
        Map<String, String> plain = Map.of("QUORATE_PROFILE", "none", "QUORATE_CLIENT_RPC", NO_NODE);
        assertThat(run("profile set shop --chain dev --rpc " + NO_NODE + " --rpc-token-file " + token, service)
                        .status())
                .isZero();

        assertThat(examples()).hasSizeGreaterThan(80).allSatisfy(line -> {
            CommandResult result = run(line, service);
            if (result.status() == 2) {
                assertThat(run(line, plain).status())
                        .as("%s: %s", line, result.err())
                        .isEqualTo(2);
            }
        });
    }

    private static CommandResult run(String line, Map<String, String> environment) {
        String[] words = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)")
                .matcher(line)
                .results()
                .map(word -> word.group(3) != null
                        ? word.group()
                        : word.group().substring(1, word.group().length() - 1))
                .toArray(String[]::new);
        return CommandResult.of((config, keys, reload) -> {}, environment, false, words);
    }
}
