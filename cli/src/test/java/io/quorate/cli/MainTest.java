package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.node.NodeRunner;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.RpcHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class MainTest {
    @TempDir
    Path directory = Path.of("");

    private final List<NodeConfig> started = new ArrayList<>();

    private CommandResult run(String... words) {
        return run(
                (config, keys, reloadConfig) -> {
                    var _ = keys.get();
                    started.add(config);
                },
                words);
    }

    private static CommandResult run(NodeRunner runner, String... words) {
        return CommandResult.of(runner, Map.of(), false, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        nod                                | unknown command "nod"; did you mean "node"? (see quorate --help)
        --prot 3                           | node: unknown option --prot; did you mean --port? (see quorate node --help)
        --dev                              | node: unknown option --dev; for a development chain with one validator, use --chain dev --tmp (see quorate node --help)
        node extra                         | node: unexpected argument "extra" (see quorate node --help)
        --alice --bob                      | --alice and --bob are mutually exclusive
        --alice --tmp --base-path /x       | --base-path and --tmp are mutually exclusive: use only one
        --alice --port abc                 | --port: "abc" is not a port: give a number from 0 to 65535
        --port                             | node: missing required parameter for option '--port' (PORT) (see quorate node --help)
        verify x --chian dev               | verify: unknown option --chian; did you mean --chain? (see quorate verify --help)
        member prove-key --key-file k.json --role node --member m | member prove-key: missing required option: '--out=FILE' (see quorate member prove-key --help)
        key inspct                         | key: unknown subcommand "inspct"; did you mean "inspect"? (see quorate key --help)
        key inspect                        | key inspect: specify either --base-path or one of --alice, --bob, --charlie, --dave, --eve, --ferdie
        genesis show locl                  | there is no chain "locl"; did you mean "local"? (or give the path of a genesis file)
        genesis new                        | genesis new: no founders specified: pass --member FILE or --development N
        bench --duration soon              | --duration: "soon" is not a valid duration: expected a value such as 250ms, 20s, 5m or 1h
        status --rpc nowhere               | --rpc nowhere: expected a URL such as http://127.0.0.1:9944
        receipt                            | receipt: specify exactly one of --key, --tx, --block
        receipt --key a --tx b             | receipt: specify exactly one of --key, --tx, --block
        receipt --key a --result-only      | --result-only requires --tx
        receipt --tx 12                    | --tx 12: expected 64 hexadecimal digits
        verify no-such-file --chain dev    | no such file: no-such-file
        verify x --chain dev --trusted 5   | --trusted 5: a trusted block is HEIGHT:ID, a number and 64 hexadecimal digits
        kv put a b --passphrase-file p     | --trusted and --passphrase-file require --key-file FILE
        kv put a b --key-file none.json         | --key-file none.json: no such key file (the name must end in .json)
        devnet --validators 0              | --validators 0: must be between 1 and 50
        devnet --rpc-port 65333            | --rpc-port 65333: must be between 1 and 65332; or pass --free-ports
        devnet --rpc-port 1 --free-ports   | --free-ports cannot be combined with --rpc-port
        devnet --write-profiles pom.xml    | --write-profiles pom.xml: the file exists; name a new one, or delete it if a devnet that was killed has left it behind
        """)
    void aWrongOptionIsReportedInOneLineWithTheFix(String line, String message) {
        CommandResult commandResult = run(line.split(" "));

        assertThat(commandResult.err()).isEqualTo("quorate: " + message + System.lineSeparator());
        assertThat(commandResult.status()).isEqualTo(2);
        assertThat(started).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-hotfix", "-h", "--help", "-vh", "-hv", "-h=true", "--help=true", "--hel", "-V", "--version"})
    void aNameThatLooksLikeAnOptionIsAUsageError(String name) {
        for (String line : List.of(
                "kv get colour NAME",
                "NAME kv get colour",
                "verify NAME --chain dev",
                "genesis verify genesis.json NAME",
                "genesis NAME verify",
                "kv get NAME --json")) {
            CommandResult result = run(line.replace("NAME", name).split(" "));

            assertThat(result.status()).as(line).isEqualTo(2);
            assertThat(result.out()).as(line).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"verify --help", "verify -h", "help verify", "genesis verify --help", "key protection resume -h"
            })
    void helpWithoutOtherArgumentsSucceeds(String line) {
        CommandResult result = run(line.split(" "));

        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("Usage: quorate");
    }

    @Test
    void theDocumentedCommandStartsAliceAsAValidator() {
        CommandResult commandResult = run(
                "--alice",
                "--validator",
                "--base-path",
                directory.toString(),
                "--chain",
                "local",
                "--port",
                "30333",
                "--rpc-port",
                "9944");

        assertThat(commandResult).isEqualTo(new CommandResult(0, "", ""));
        assertThat(started).singleElement().satisfies(config -> {
            assertThat(config.identity().name()).isEqualTo("alice");
            assertThat(config.identity().validator()).isTrue();
            assertThat(config.rpc().listen().getPort()).isEqualTo(9944);
        });
    }

    @Test
    void aFailureIsReportedInOneLineAndWithAStackTraceOnlyIfVerbose() {
        NodeRunner failing = (config, keys, reloadConfig) -> {
            throw OperatorException.failure("the disk is full");
        };
        String[] words = {"--chain", "dev", "--base-path", directory.toString()};

        CommandResult brief = run(failing, words);
        CommandResult verbose = run(failing, words[0], words[1], words[2], words[3], "-v");

        assertThat(brief).isEqualTo(new CommandResult(1, "", "quorate: the disk is full" + System.lineSeparator()));
        assertThat(verbose.err()).contains("the disk is full").contains("\tat io.quorate");
    }

    @Test
    void anUnexpectedExceptionIsReportedAsUnexpected() {
        NodeRunner faulty = (config, keys, reloadConfig) -> {
            throw new IllegalStateException("a rule was broken");
        };

        CommandResult commandResult = run(faulty, "--chain", "dev", "--base-path", directory.toString());

        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.err())
                .isEqualTo("quorate: failed unexpectedly: java.lang.IllegalStateException: a rule was broken"
                        + " (use -v for a stack trace)" + System.lineSeparator());
    }

    @Test
    void printConfigStartsNoNode() {
        CommandResult commandResult = run("--chain", "local", "--print-config");

        assertThat(commandResult.status()).isZero();
        assertThat(commandResult.out())
                .containsPattern("chain = \"local\" +# --chain")
                .containsPattern("rpc-port = 9944 +# default");
        assertThat(started).isEmpty();
    }

    @Test
    void inspectPrintsJson() throws IOException {
        JsonNode alice = RpcHarness.JSON.readTree(
                run("key", "inspect", "--alice", "--json").out());

        assertThat(alice.path("peerId").asString()).isEqualTo("12D3KooWLkec5mt8tz1sNZW8MMmFfMfwwMJbcpK9BhbET2dN2wj8");
        assertThat(alice.path("nodePublicKey").asString()).hasSize(64);
        assertThat(alice.path("consensusPublicKey").asString()).hasSize(64);
        assertThat(alice.path("scheme").asString()).isEqualTo("ed25519");
    }

    @Test
    void anExportedKeyCanBeImported() throws IOException {
        String first = directory.resolve("first").toString();
        String second = directory.resolve("second").toString();
        String seed = directory.resolve("seed").toString();

        JsonNode made = RpcHarness.JSON.readTree(
                run("key", "generate", "--purpose", "node", "--base-path", first, "--no-passphrase", "--json")
                        .out());
        CommandResult exported =
                run("key", "export", "--base-path", first, "--name", "node", "--out", seed, "--no-passphrase");
        JsonNode reloadConfig = RpcHarness.JSON.readTree(run(
                        "key",
                        "import",
                        "--purpose",
                        "node",
                        "--base-path",
                        second,
                        "--in",
                        seed,
                        "--no-passphrase",
                        "--json")
                .out());

        assertThat(exported.out())
                .doesNotContain(Files.readString(Path.of(seed)).strip());
        assertThat(reloadConfig).isEqualTo(((ObjectNode) made).put("file", second + "/keystore/node.json"));
        assertThat(run("key", "list", "--base-path", second).out())
                .contains("node")
                .contains("(not encrypted)");
    }

    @Test
    void withoutATerminalAMissingPassphraseIsAnError() {
        CommandResult commandResult = run("key", "generate", "--purpose", "node", "--base-path", directory.toString());

        assertThat(commandResult.status()).isEqualTo(2);
        assertThat(commandResult.err())
                .contains("--passphrase-file")
                .contains("QUORATE_PASSPHRASE")
                .contains("--no-passphrase");
    }

    @Test
    void aNewGenesisFileCanBeRead() {
        Path file = directory.resolve("six.json");

        CommandResult made = run("genesis", "new", "--name", "six", "--development", "6", "--out", file.toString());
        CommandResult shown = run("genesis", "show", file.toString());

        assertThat(made.status()).isZero();
        assertThat(shown.out())
                .contains("six (for development)")
                .contains("ferdie")
                .contains("quorum 400");
    }

    @Test
    void anUnreachableNodeIsReportedWithTheFix() {
        CommandResult commandResult = run("status", "--rpc", "http://127.0.0.1:1");

        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.err())
                .isEqualTo("quorate: cannot connect to http://127.0.0.1:1: start the node, or specify its address"
                        + " with --rpc URL" + System.lineSeparator());
    }

    @Test
    void severalNodesAreTriedInOrder() {
        CommandResult commandResult = run("status", "--rpc", "http://127.0.0.1:1,http://127.0.0.1:2");

        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.err())
                .startsWith("quorate: cannot connect to http://127.0.0.1:1 or http://127.0.0.1:2:");
    }

    @Test
    void jvmErrorIsReportedInOneLineWithAdvice() {
        Map<String, Error> errors = Map.of(
                "-Xmx",
                new OutOfMemoryError("Java heap space"),
                "ulimit -u",
                new OutOfMemoryError("unable to create native thread"),
                "noexec",
                new ExceptionInInitializerError(new UnsatisfiedLinkError("failed to map")),
                "reinstall Quorate",
                new NoClassDefFoundError("org/rocksdb/Options"),
                "use -v for a stack trace",
                new StackOverflowError());

        errors.forEach((advice, error) -> {
            CommandResult result = run(
                    (config, keys, reloadConfig) -> {
                        throw error;
                    },
                    "--chain",
                    "dev",
                    "--tmp");

            assertThat(result.err()).hasLineCount(1).contains(advice);
            assertThat(result.status()).isEqualTo(1);
        });
    }

    @Test
    void keyGenerateNamesTheFileThatItWrote() {
        CommandResult result =
                run("key", "generate", "--purpose", "instance", "--base-path", directory.toString(), "--no-passphrase");

        assertThat(result.out()).contains("file: " + directory.resolve("keystore/instance.json"));
    }

    @Test
    void wrongSettingsAndAMissingGenesisFileAreNamedTogether() {
        CommandResult result = run("--chain", "missing.json", "--port", "many", "--rpc-external");

        assertThat(result.err()).hasLineCount(1).contains("3 problems", "missing.json", "many", "needs TLS");
        assertThat(result.status()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --chain missing.json --log-format json -v | missing.json
        --prot 3 --log-format json                | unknown option --prot
        --config missing.toml --log-format json   | missing.toml
        signer run --log-format json              | missing required
        """)
    void withAJsonLogTheReasonForAFailedStartIsJson(String words, String reason) throws Exception {
        assertFailsInJson(run(words.split(" ")), reason);
    }

    @Test
    void theFileAndTheEnvironmentChooseTheFormatOfAFailureToo() throws Exception {
        Path file = Files.writeString(directory.resolve("node.toml"), "log-format = 'json'\nprot = 3");
        Map<String, String> environment = Map.of("QUORATE_LOG_FORMAT", "json", "QUORATE_CONFIG", "missing.toml");

        assertFailsInJson(run("--config", file.toString()), "prot");
        assertFailsInJson(CommandResult.of((config, keys, reload) -> {}, environment, false, "node"), "missing.toml");
    }

    private static void assertFailsInJson(CommandResult result, String reason) throws Exception {
        assertThat(result.status()).isNotZero();
        assertThat(result.err()).hasLineCount(1).endsWith("}\n");
        JsonNode event = new ObjectMapper().readTree(result.err());
        assertThat(event.path("level").asString()).isEqualTo("ERROR");
        assertThat(event.path("formattedMessage").asString()).contains(reason);
    }

    @Test
    void aWrongSettingDoesNotHideAMissingKey() {
        CommandResult result =
                run("--chain", "local", "--validator", "--rpc-external", "--base-path", directory.toString());

        assertThat(result.err()).contains("needs TLS", "no consensus key");
    }

    @Test
    void aReceiptIsNotWrittenToATerminal() {
        CommandResult result =
                CommandResult.of((config, keys, reloadConfig) -> {}, Map.of(), true, "receipt", "--key", "a");

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).contains("a receipt is binary: specify --out FILE");
    }

    @Test
    void withoutApplicationsThereIsNoGate() {
        assertThat(run("gate", "release").err()).contains("unknown command");
    }
}
