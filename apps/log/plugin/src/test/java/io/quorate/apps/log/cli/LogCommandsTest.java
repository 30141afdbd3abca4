package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.cli.CommandResult;
import io.quorate.cli.Program;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogTables;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.protocol.types.Bytes;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate log}, against the node of a development chain whose only member is alice. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class LogCommandsTest {
    @AutoClose
    private InProcessCluster cluster;

    private Path directory;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        ObjectNode genesis = (ObjectNode) Json.read(DevelopmentChains.bytes("dev"));
        Path file = Files.writeString(
                directory.resolve("chain.json"),
                genesis.put("epochDuration", "2s").toString());
        cluster = InProcessCluster.in(directory.resolve("cluster"))
                .developmentChain(file.toString())
                .start();
    }

    private String[] words(String line) {
        String rpc = line.matches("(key|verify) .*")
                ? ""
                : " --rpc=" + cluster.node("alice").rpcUrl();
        return (line.replace("CHAIN", "--chain=DIR/chain.json").replace("DIR", directory.toString()) + rpc).split(" ");
    }

    private String run(int status, String line) {
        CommandResult result = CommandResult.of(words(line));
        assertThat(result.status()).as("%s: %s", line, result).isEqualTo(status);
        return status == 0 ? result.out() : result.err();
    }

    private byte[] pipe(String line, byte[] input, boolean toTerminal) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input), new PrintStream(out, true, UTF_8), System.err, Map.of(), toTerminal);
        assertThat(Program.run(words(line), terminal, (config, keys, reload) -> {}, TestKeyCost.CHEAP))
                .as(line)
                .isZero();
        return out.toByteArray();
    }

    @Test
    void anyBytesComeBackUnchangedAndOnlyATerminalGetsEscapes() {
        byte[] noise = new byte[LogCalls.MAX_DATA_BYTES];
        new Random(1).nextBytes(noise);
        byte[] nothing = {};
        int index = 0;
        for (byte[] data : List.of("a\n\u001b".getBytes(UTF_8), nothing, noise)) {
            pipe("log append bytes -", data, false);
            index++;
            assertThat(pipe("log read bytes --index " + index, nothing, false)).isEqualTo(data);
            assertThat(pipe("log read alice/bytes CHAIN --index " + index, nothing, false))
                    .isEqualTo(data);
        }

        assertThat(run(0, "log follow bytes --limit 2")).isEqualTo("a\n\u001b\n\n");
        assertThat(pipe("log read bytes --limit 1", nothing, true))
                .asString(UTF_8)
                .contains(" alice ")
                .endsWith("\"a\\n\\u001b\"\n");
    }

    @Test
    void theStatusSaysWhetherTheEntryIsInTheLogWhoeverSigns() throws InterruptedException {
        run(0, "key generate --purpose=instance --name=me --no-passphrase --base-path=DIR");
        run(0, "instance register me --prefix local --key-file DIR/keystore/me.json");
        for (String append :
                List.of("log append @shared ", "log append --key-file DIR/keystore/me.json CHAIN local ")) {
            assertThat(run(1, append.replace("@shared", "local") + "x --if-exists"))
                    .contains("does not exist");
            assertThat(run(0, append + "x --id a --if-index 1")).startsWith("appended entry 1 to ");
            assertThat(run(0, append + "x --id a --if-index 1")).contains("already has this id and data");
            assertThat(run(3, append + "y --id a")).contains("has this id with other data");
            assertThat(run(3, append + "y --if-index 1")).containsPattern("next index of .* is 2");
        }

        run(0, "log read @shared");

        for (String series : List.of(
                "log_appended_entries_total{log=\"@shared\"} 1.0",
                "log_read_entries_total{log=\"@shared\"} 1.0",
                // The node has signed nothing for this log, and shows it because its member owns it.
                "log_appended_entries_total{log=\"alice/local\"} 0.0",
                "log_oldest_index{log=\"alice/local\"} 1.0",
                "log_newest_index{log=\"@shared\"} 1.0",
                "log_appends_total{outcome=\"unmet\"} 1.0",
                "headroom_level{resource=\"log_bytes\"}")) {
            cluster.await(series, () -> cluster.node("alice").node().scrape().contains(series));
        }
    }

    @Test
    void aLongLogIsReadProvenAndTrimmedInSeveralCalls() throws Exception {
        Operation append = LogCalls.append("alice/long", Bytes.ofText("x"));
        SigningClient writer = new SigningClient(
                RpcClient.at(cluster.node("alice").rpcUrl()),
                DevelopmentKeys.ALICE.operator().signer());
        for (int i = 0; i < 5; i++) {
            writer.perform(Collections.nCopies(250, append).toArray(Operation[]::new));
        }
        assertThat(run(0, "log read long")).isEqualTo("x\n".repeat(1_250));
        assertThat(run(0, "log read alice/long CHAIN --json")).hasLineCount(1_250);
        run(0, "receipt --log long --from 2 --to 1200 --out DIR/range");
        assertThat(run(1, "receipt --log long --from 2 --to 1251 --out DIR/range"))
                .contains("its newest index is 1250");

        // The budget refills in time for the first transaction, but not for the second.
        Iterator<Optional<Integer>> waits = List.of(Optional.of(1), Optional.<Integer>empty(), Optional.of(3_600_000))
                .iterator();
        CommandResult part = through("log trim long --before 1250 --json", (method, node) -> {
            Optional<Integer> wait = method.equals("log.trim") ? waits.next() : Optional.empty();
            return wait.isEmpty()
                    ? node.answer()
                    : ("{'error':{'code':" + ErrorCode.TRANSACTION_REFUSED.number()
                                    + ",'message':'retry','data':{'code':'BUDGET_EXHAUSTED','retryAfterMillis':"
                                    + wait.get() + "}}}")
                            .replace('\'', '"')
                            .getBytes(UTF_8);
        });
        assertThat(part.status()).isOne();
        assertThat(part.err())
                .contains(
                        "BUDGET_EXHAUSTED",
                        "has deleted 500 entries of alice/long, which now begins at index 501: repeat");
        assertThat(part.out()).containsIgnoringWhitespaces("\"count\":500", "\"oldest\":501", "\"more\":true");
        assertThat(losing("log.trim", "log trim long --before 502")).contains("its last transaction may delete some");
        assertThat(run(0, "log trim long --before 1250")).startsWith("deleted 748 entries");

        assertThat(run(0, "log read alice/long CHAIN")).isEqualTo("x\n");
        assertThat(run(1, "log follow long --from 1")).contains("now begins at index 1250");
        assertThat(run(1, "log follow alice/long CHAIN --from 1")).contains("now begins at index 1250");
        assertThat(run(0, "verify DIR/range CHAIN")).startsWith("proven: entries 2 to 1200 of log \"alice/long\"");
        run(0, "verify DIR/range CHAIN --log alice/long --from 2 --to 1200");
        assertThat(run(1, "verify DIR/range CHAIN --log alice/other")).contains("not of alice/other");
        assertThat(run(1, "verify DIR/range CHAIN --log alice/long --from 1")).contains("lacks entry 1");
        assertThat(run(1, "verify DIR/range CHAIN --log alice/long --to 1201")).contains("lacks entry 1201");
        assertThat(Json.read(run(0, "verify DIR/range CHAIN --json").getBytes(UTF_8))
                        .get("entries"))
                .hasSize(1_199);
    }

    @Test
    void eachLineBecomesOneEntryAndAReaderChoosesWhereToBegin() throws IOException {
        String numbers =
                IntStream.rangeClosed(1, 250).mapToObj(number -> number + "\n").collect(Collectors.joining());
        Files.writeString(directory.resolve("long-line"), numbers + "x".repeat(LogCalls.MAX_DATA_BYTES + 1));
        assertThat(run(2, "log append lines --lines --data-file DIR/long-line"))
                .contains("nothing was appended: line 251");

        for (int attempt = 0; attempt < 2; attempt++) {
            pipe("log append lines --lines --id import", numbers.getBytes(UTF_8), false);
        }
        run(0, "log append lines later");
        long time = entry("log read lines --json --last 1").get("timeMillis").asLong();

        assertThat(run(0, "log read lines")).isEqualTo(numbers + "later\n");
        assertThat(run(0, "log read lines --last 2")).isEqualTo("250\nlater\n");
        assertThat(run(0, "log read lines --since 1h --limit 1")).isEqualTo("1\n");
        assertThat(run(0, "log read lines --since now")).isEmpty();
        assertThat(run(0, "log read lines --since " + Instant.ofEpochMilli(time + 1)))
                .isEmpty();
        assertThat(entry("log read alice/lines CHAIN --json --limit 1 --since " + Instant.ofEpochMilli(time))
                        .get("timeMillis")
                        .asLong())
                .isEqualTo(time);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a \r\n\tb\u00e9\r\n",
                "a \r\tb\u00e9",
                "\ufeffa \n\ufeff\tb\u00e9\n",
                "\ufeff\r\na \n\n \t\n\tb\u00e9\n\n"
            })
    void aSavedFileGivesTheEntriesAndIdsOfACleanOne(String saved) {
        for (String text : List.of(saved, "a \n\tb\u00e9\n")) {
            pipe("log append from-editor --lines --id import", text.getBytes(UTF_8), false);

            assertThat(run(0, "log read from-editor")).isEqualTo("a \n\tb\u00e9\n");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UTF-16         | line 1 is encoded in UTF-16
            x-UTF-16LE-BOM | line 1 is encoded in UTF-16
            UTF-16LE       | line 1 has a zero byte
            windows-1252   | line 4 is not valid UTF-8
            """)
    void noLineOfAFileInAnotherEncodingIsAppended(String encoding, String cause) throws IOException {
        Files.writeString(directory.resolve("encoded"), "a\r\n\r\nb\r\n\u00e9\r\n", Charset.forName(encoding));

        assertThat(run(2, "log append encoded --lines --data-file DIR/encoded"))
                .contains("nothing was appended: " + cause, "as UTF-8");
        assertThat(run(0, "log list")).doesNotContain("encoded");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lost-1 | log.append      | x
            lost-2 | log.appendBatch | --lines --data-file DIR/x
            lost-3 | tx.submit       | x --key-file DIR/keystore/lost-3.json
            lost-4 | tx.submit       | --lines --data-file DIR/x --key-file DIR/keystore/lost-4.json CHAIN
            """)
    void theAdviceAfterALostAnswerNeitherDuplicatesTheEntryNorCostsAnything(String log, String method, String options)
            throws IOException {
        Files.writeString(directory.resolve("x"), "x\n");
        if (options.contains("--key-file")) {
            run(0, "key generate --purpose=instance --no-passphrase --base-path=DIR --name=" + log);
            run(0, "instance register " + log + " --prefix lost --key-file DIR/keystore/" + log + ".json");
        }
        String append = "log append " + log + " " + options;

        Matcher advice =
                Pattern.compile("repeat the command with (--id [\\w:-]+)").matcher(losing(method, append));

        assertThat(advice.find()).isTrue();
        JsonNode repeated = entry(append + " --json " + advice.group(1));
        assertThat(repeated.get("outcome").asString()).isEqualTo("repeated");
        assertThat(repeated.get("txId").asString()).matches("0{64}");
        assertThat(run(0, "log read " + log)).isEqualTo("x\n");
    }

    @Test
    void theLinesOfAPipeAreAppendedAsTheyArriveAndASignalSaysWhereToResume() throws Exception {
        Process command = InterruptedAppendTest.command(words("log append tailed --lines --id tail"))
                .start();
        try (OutputStream input = command.getOutputStream();
                BufferedReader messages = command.errorReader(UTF_8)) {
            input.write("a\n".getBytes(UTF_8));
            input.flush();
            assertThat(messages.lines().anyMatch("1 line is in alice/tailed"::equals))
                    .isTrue();
            input.write("\nb\nc\nunfin".getBytes(UTF_8));
            input.flush();
            assertThat(messages.lines().anyMatch("3 lines are in alice/tailed"::equals))
                    .isTrue();

            command.toHandle().destroy();

            assertThat(messages.readLine())
                    .contains(
                            "the input is in alice/tailed up to line 4; the next line has no end yet", "the same --id");
            assertThat(command.waitFor()).isEqualTo(143);
        } finally {
            command.destroyForcibly();
        }
        pipe("log append tailed --lines --id tail", "a\n\nb\nc\nunfinished\n".getBytes(UTF_8), false);
        assertThat(run(0, "log read tailed")).isEqualTo("a\nb\nc\nunfinished\n");
    }

    @Test
    void aBadLineEndsAPipeAfterTheLinesBeforeItButStopsAllOfAFile() throws Exception {
        Path file = Files.writeString(directory.resolve("zero"), "a\n\0\nb\n");
        ProcessBuilder command = InterruptedAppendTest.command(words("log append zeros --lines"));

        Process redirected = command.redirectInput(file.toFile()).start();
        assertThat(redirected.getErrorStream())
                .asString(UTF_8)
                .contains("nothing was appended: line 2 has a zero byte");
        assertThat(redirected.waitFor()).isEqualTo(2);

        Process piped = command.redirectInput(ProcessBuilder.Redirect.PIPE).start();
        try (OutputStream input = piped.getOutputStream()) {
            Files.copy(file, input);
        }
        assertThat(piped.getErrorStream()).asString(UTF_8).contains("line 2 has a zero byte", "up to line 1");
        assertThat(piped.waitFor()).isEqualTo(2);
        assertThat(run(0, "log read zeros")).isEqualTo("a\n");
    }

    @Test
    void linesThatTheCommandSignsShareTransactionsAndStopAtAConflictOrAFullWindow() throws Exception {
        run(0, "key generate --purpose=instance --name=batcher --no-passphrase --base-path=DIR");
        run(0, "instance register batcher --prefix batched --prefix @narrow --key-file DIR/keystore/batcher.json");
        run(0, "log share @narrow --members alice --attested --window 5 --alice");
        run(0, "log append batched other --id i-14");
        Files.writeString(directory.resolve("twenty"), "x\n".repeat(20));
        String options = " --lines --id i --data-file DIR/twenty --key-file DIR/keystore/batcher.json";

        CommandResult result = CommandResult.of(words("log append batched --json" + options));

        assertThat(result.err()).contains("stopped after line 14");
        assertThat(result.out()
                        .lines()
                        .map(line -> Json.read(line.getBytes(UTF_8)).get("txId"))
                        .distinct())
                .hasSizeLessThan(7);
        assertThat(run(0, "log read batched")).isEqualTo("other\n" + "x\n".repeat(13));
        cluster.await("the new log", () -> run(0, "log list").contains("@narrow"));
        assertThat(run(1, "log append @narrow" + options)).contains("WINDOW_FULL", "up to line 5:");
    }

    @Test
    void anOutputThatClosesAtTheLastLineIsReportedAsThat() throws IOException {
        PrintStream closed = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        closed.close();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[] {'x'}), closed, new PrintStream(err, true, UTF_8), Map.of(), false);

        int status = Program.run(
                words("log append unwatched --lines --json"),
                terminal,
                (config, keys, reload) -> {},
                TestKeyCost.CHEAP);

        assertThat(status).isOne();
        assertThat(err.toString(UTF_8)).contains("cannot write to standard output");
        assertThat(run(0, "log read unwatched")).isEqualTo("x\n");
    }

    @Test
    void onlyAWriteThatMayHaveRunIsInDoubt() throws IOException {
        assertThat(losing("kv.put", "kv put lost x")).contains("may have taken effect");
        assertThat(losing("log.share", "log share lost --retention 1h")).contains("may have taken effect");
        assertThat(losing("log.get", "log show lost")).doesNotContain("may have taken effect");
        assertThat(run(1, "log append @none x")).doesNotContain("--id");
    }

    /** The error of a command whose node executes a method, but whose connection breaks before the answer. */
    private String losing(String method, String line) throws IOException {
        CommandResult result = through(line, (called, node) -> {
            byte[] answer = node.answer();
            return called.equals(method) && Json.read(answer).has("result") ? new byte[0] : answer;
        });
        assertThat(result.status()).as("%s", result).isOne();
        return result.err();
    }

    private interface Forwarding {
        byte[] answer() throws IOException;
    }

    private interface Proxy {
        /** Without any byte, the connection breaks. */
        byte[] answer(String method, Forwarding node) throws IOException;
    }

    private CommandResult through(String line, Proxy between) throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            byte[] request = exchange.getRequestBody().readAllBytes();
            byte[] answer = between.answer(Json.read(request).get("method").asString(), () -> {
                URLConnection node =
                        URI.create(cluster.node("alice").rpcUrl()).toURL().openConnection();
                node.setDoOutput(true);
                node.getOutputStream().write(request);
                return node.getInputStream().readAllBytes();
            });
            if (answer.length > 0) {
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
            exchange.close();
        });
        proxy.start();
        try {
            String[] words = words(line);
            words[words.length - 1] =
                    "--rpc=http://127.0.0.1:" + proxy.getAddress().getPort();
            return CommandResult.of(words);
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void linesStopAtAConflictAndAnEntryIsFoundByItsId() throws IOException {
        run(0, "log append found other --id import-3");
        Files.writeString(directory.resolve("five"), "a\nb\n\nc\nd\ne\n");

        assertThat(run(3, "log append found --lines --id import --data-file DIR/five"))
                .contains("line 4: not appended", "stopped after line 4");

        assertThat(run(0, "log read found")).isEqualTo("other\na\nb\n");
        assertThat(run(0, "log read found --id import-2")).isEqualTo("b");
        assertThat(run(0, "log read alice/found CHAIN --id import-2 --writer alice"))
                .isEqualTo("b");
        assertThat(run(1, "log read alice/found CHAIN --id import-4 --writer alice"))
                .contains("has no entry of alice");
        run(0, "receipt --log found --id import-2 --out DIR/by-id");
        run(0, "verify DIR/by-id CHAIN --log alice/found --from 3");
    }

    @Test
    void aRejectedAppendIsNoSuccessForAnyCommand() {
        String call = "call log {\"append\":{\"log\":\"alice/called\",\"id\":\"a\",\"data\":\"%s\"}} --json";
        run(0, call.formatted("01"));
        run(0, "tx " + entry(call.formatted("01")).path("txId").asString());

        CommandResult rejected = CommandResult.of(words(call.formatted("02")));

        assertThat(rejected.status()).isEqualTo(3);
        String id = Json.read(rejected.out().getBytes(UTF_8)).path("txId").asString();
        run(6, "tx " + id);
        run(0, "receipt --out DIR/rejected --tx " + id);
        run(3, "verify DIR/rejected CHAIN");
    }

    private JsonNode entry(String line) {
        return Json.read(run(0, line).getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " CHAIN"})
    void aReaderResumesOnlyInTheHistoryOfItsPosition(String verified) {
        String log = "alice/resumed" + verified.length();
        pipe("log append " + log + " --lines", "a\nb\n".getBytes(UTF_8), false);
        String[] position = entry("log read " + log + " --json --limit 1" + verified)
                .get("position")
                .asString()
                .split(":", -1);
        String other = "ab".repeat(32);

        for (String command : List.of("read", "follow")) {
            String resume = "log " + command + " " + log + verified + " --limit 1 --after ";
            assertThat(run(0, resume + String.join(":", position))).isEqualTo("b\n");
            assertThat(run(0, resume + "1:" + position[2])).isEqualTo("b\n");
            assertThat(run(1, resume + other + ":1:" + position[2])).contains("the chain was restarted");
            assertThat(run(1, resume + position[0] + ":1:" + other)).contains("has other entries");
        }
        String read = "log read " + log + verified + " --after ";
        assertThat(run(1, read + "2:" + other)).contains("has other entries");
        assertThat(run(1, read + "3:" + other)).contains("the node may lag");
    }

    @Test
    void anExportProvesAWholeLogAndNoPartOfItDoes() throws Exception {
        String line = "x".repeat(LogCalls.MAX_DATA_BYTES) + "\n";
        pipe("log append big --lines", line.repeat(40).getBytes(UTF_8), false);

        assertThat(run(0, "log export big --out DIR/big")).startsWith("wrote entries 1 to 40 of log \"alice/big\"");

        assertThat(run(0, "verify DIR/big CHAIN --log alice/big --from 1 --to 40"))
                .contains("proven: entries 1 to 40");
        String pipe = directory.resolve("pipe").toString();
        assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
        Process writer = new ProcessBuilder("cp", directory.resolve("big").toString(), pipe).start();
        try {
            assertThat(run(0, "verify DIR/pipe CHAIN")).contains("proven: entries 1 to 40");
        } finally {
            writer.destroy();
        }
        assertThat(run(1, "log export big --out DIR/big")).contains("exists");
        assertThat(refusal("DIR/big --log alice/big --to 41")).contains("lacks entry 41");
        assertThat(refusal("DIR/big --log alice/small")).contains("not of alice/small");
        byte[] whole = Files.readAllBytes(directory.resolve("big"));
        int first = "quorate log export 1\n".length();
        int second = first + Integer.BYTES + ByteBuffer.wrap(whole).getInt(first);
        assertThat(refusal(whole, 0, second)).contains("ends before entry");
        assertThat(refusal(whole, 0, whole.length - 1)).contains("cut off");
        assertThat(refusal(whole, 0, first, second, whole.length)).contains("entry 1 of alice/big is missing");
        whole[second + 100_000] ^= 1;
        assertThat(refusal(whole, 0, whole.length)).contains("fails the check");

        run(0, "log export empty --out DIR/empty");
        assertThat(run(0, "verify DIR/empty CHAIN")).startsWith("proven: no entries");
    }

    /** Verifies the parts of a file between these pairs of offsets. */
    private String refusal(byte[] file, int... offsets) throws IOException {
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        for (int i = 0; i < offsets.length; i += 2) {
            parts.write(file, offsets[i], offsets[i + 1] - offsets[i]);
        }
        Files.write(directory.resolve("parts"), parts.toByteArray());
        return refusal("DIR/parts");
    }

    private String refusal(String arguments) {
        CommandResult result = CommandResult.of(words("verify CHAIN " + arguments));
        assertThat(result.status()).as(arguments).isOne();
        return result.out().substring(result.out().lastIndexOf("REFUSED"));
    }

    @Test
    void anOwnerChangesOnlyTheTermsThatItNames() throws InterruptedException {
        assertThat(run(0, "log share terms --retention 90d")).contains("90d, after which any writer may trim");
        run(0, "log append terms x --if-revision 1");
        assertThat(run(0, "log share terms --expire")).contains("90d, after which the chain deletes");
        assertThat(run(0, "log share terms --retention 1s"))
                .contains("1s, after which the chain deletes", "no new entry can be deleted before");
        assertThat(entry("log show terms --json").at("/log/revision").asInt()).isEqualTo(3);

        run(0, "log share @brief --members alice --retention 1ms --expire --alice");
        cluster.await("the new log", () -> run(0, "log list").contains("@brief"));
        run(0, "log append @brief x --id once");
        cluster.await("the expiry", () -> run(0, "log show @brief").contains("entries    none"));
        assertThat(run(0, "log append @brief x --id once")).contains("already has this id");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --prefix far"})
    void oneCommandGivesATokenToAnInstanceWhoseKeyThisNodeLacks(String prefix) {
        String name = "far" + prefix.length();
        run(0, "key generate --purpose=instance --no-passphrase --base-path=DIR --name=" + name);
        run(0, "instance register " + name + " --prefix far --key-file DIR/keystore/" + name + ".json");

        run(0, "token create " + name + " --scope write:" + name + " --out DIR/" + name + prefix);

        run(0, "log append far x --rpc-token-file DIR/" + name);
        run(0, "log append far x --key-file DIR/keystore/" + name + ".json");
    }

    @Test
    void aTokenForALogWritesNoOtherLogAndNoKey() {
        assertThat(run(0, "token create exact --scope append:exact --out DIR/exact"))
                .contains("(append:alice/exact:alice/exact)");
        String token = " --rpc-token-file DIR/exact";

        run(0, "log append exact x" + token);

        assertThat(run(1, "log append exact-eu x" + token)).contains("requires the scope append:alice/exact-eu");
        assertThat(run(1, "kv put exact-config x" + token)).contains("requires the scope write:INSTANCE");
        assertThat(run(1, "log trim exact --before 2" + token)).contains("permission denied");

        String second = "token create exact2 --out DIR/exact2 --scope append:exact:";
        assertThat(run(2, second + "exact --prefix other")).contains("--prefix requires");
        assertThat(run(1, second + "other")).contains("register exact --new-key --prefix exact --prefix other");
        run(0, "instance register exact --new-key --prefix exact --prefix other");
        run(0, second + "other");
        run(0, "log append other x --rpc-token-file DIR/exact2");
        run(1, "log append other x" + token);
    }

    @Test
    void aProposalChangesOneSharedLogAndKeepsTheOthers() throws InterruptedException {
        run(0, "log share @orders --members alice --alice");
        run(0, "log share @orders --retention 1ms --alice");
        cluster.await("the new log", () -> run(0, "log list").matches("(?s).*@orders +0 +0 +1ms +alice\n@shared .*"));
        run(0, "proposal new --module-settings log={\"maxLogs\":777} --alice");
        cluster.await("the new quota", () -> !run(0, "proposal parameters").contains("from epoch"));
        run(0, "log append @orders x");

        run(0, "log share @orders --close --alice");

        cluster.await("the closed log", () -> run(0, "log list").contains("none (closed)"));
        assertThat(run(1, "log append @orders y")).contains("NO_SUCH_LOG");
        assertThat(run(0, "log read @orders")).isEqualTo("x\n");
    }

    @Test
    void proposalsMakeALogAttestedAndSkipAnEntry() throws InterruptedException {
        run(0, "log share @tally --members alice --attested --window 1 --alice");
        cluster.await("the new log", () -> run(0, "log list").contains("@tally"));
        run(0, "log append @tally poison");
        assertThat(run(1, "log append @tally more")).contains("WINDOW_FULL");
        assertThat(run(1, "log share @tally --skip 2 --alice")).contains("does not exist");

        run(0, "log share @tally --skip 1 --alice");

        cluster.await(
                "the skip",
                () -> new TableReader(cluster.node("alice").node().blocks().state())
                        .get(LogTables.SKIPS, "@tally")
                        .isPresent());
    }

    @Test
    void aLogWithoutEntriesNamesTheOneThatMayBeMeant() {
        run(0, "log append minutes first");

        assertThat(messages("log read shared")).contains("alice/shared has no entries", "did you mean @shared?");
        assertThat(messages("log show shared")).contains("does not exist", "did you mean @shared?");
        assertThat(run(1, "log read alise/minutes")).contains("there is no member alise: did you mean alice?");
        assertThat(run(1, "log read alise/minutes CHAIN")).contains("there is no member alise");
        assertThat(messages("log read hours")).doesNotContain(";");
        assertThat(messages("log append shared first")).contains("created the log alice/shared; did you mean @shared?");
        assertThat(messages("log append minutess first")).contains("created the log", "did you mean alice/minutes?");
        assertThat(messages("log append shared second")).isEmpty();
    }

    private String messages(String line) {
        return CommandResult.of(words(line)).err();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | log share @shared --window 5 --alice    | require a log that is --attested
            2 | log share @shared --attested --skip-member alice --alice | at least one member
            2 | log append bad                          | either DATA
            2 | log append bad x --if-index 0           | at least 1
            2 | log append bad x --id=                  | an id has 1 to 256 bytes
            2 | log read bad CHAIN                      | MEMBER/NAME
            2 | log read bad --index 1 --from 1         | cannot be combined
            1 | log read bad --index 1                  | has no entries
            2 | receipt --log bad                       | either --from or --id
            2 | receipt --log bad --from 2 --to 1       | must span
            2 | log share bad --members alice --alice   | begins with @
            2 | log share bad --writers alice           | no retention time yet
            2 | log share bad --retention none          | need a time
            2 | log share bad --retention 100y          | of up to 99y
            1 | log share bad --writers nobody --retention 1h | no member nobody
            1 | log share bob/bad --retention 1h        | UNKNOWN_MEMBER
            2 | log share @shared --expire --alice      | with a retention time
            1 | log append bad x --if-revision 1        | TERMS_CHANGED
            1 | log append bad x --if-exists            | does not exist
            1 | log read bad --id x                     | has no entry of alice with the id
            2 | log read bad --id x --last 1            | cannot be combined
            2 | log read bad --writer alice             | requires --id
            2 | log read alice/bad --id x CHAIN         | name its writer
            2 | receipt --log bad --id x --to 2         | requires --from
            2 | log append bad x --lines                | cannot be combined
            2 | log read bad --last 1 --from 1          | only one of
            2 | log read bad --after 1:zz               | expected a position
            2 | log follow bad --since yesterday        | expected a timestamp
            2 | verify DIR/chain.json CHAIN --from 1    | require --log
            2 | log share @bad --retention 1h --alice   | at least one member
            1 | log share @bad --members nobody --alice | nobody
            1 | log share @bad --close --alice          | nothing was proposed
            """)
    void badInputChangesNothing(int status, String line, String message) {
        assertThat(run(status, line)).contains(message);
        assertThat(run(0, "log list")).doesNotContain("bad");
    }
}
