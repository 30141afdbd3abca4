package io.quorate.system.verification;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apps.log.client.EntryHeader;
import io.quorate.cli.CommandResult;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.Await;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Height;
import io.quorate.sdk.Event;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.ProvenEntry;
import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateException;
import io.quorate.system.support.Machine;
import io.quorate.system.support.Wiretap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * build/privacy.md, on a chain of four organisations with secret keys and tokens. The first two keep the logs, and the fourth is never a reader. After
 * all tests, it must have none of the planted texts.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PrivateLogsTest {
    private static final String PLANTED = "planted-" + UUID.randomUUID();
    private static final String PUBLIC = "public-" + UUID.randomUUID();
    private static final Map<String, String> QUICK = Map.of("doppelganger-check", "false");

    @AutoClose
    private final LogCapture logged = new LogCapture("ROOT");

    private List<Machine> machines = List.of();
    private Machine one;
    private Machine two;
    private Machine three;
    private Machine outsider;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        machines = Machine.testnet(directory, 4, "");
        one = machines.get(0);
        two = machines.get(1);
        three = machines.get(2);
        outsider = machines.get(3);
        two.succeed("key backup --config node.toml --out first.backup");
        machines.forEach(machine -> machine.start(QUICK));
        for (Machine machine : machines) {
            machine.awaitBlockAbove(0);
        }
    }

    @AfterAll
    void theOutsiderHasOnlyWhatIsPublic() throws Exception {
        try {
            one.succeed("log append notices " + PUBLIC);
            outsider.awaitBlockAbove(one.height() - 1);
            BlockStore blocks = outsider.node().node().blocks();
            String transactions = LongStream.rangeClosed(1, outsider.height())
                    .mapToObj(height -> blocks.block(new Height(height)).orElseThrow())
                    .flatMap(block -> block.transactions().stream())
                    .map(transaction -> new String(transaction.bytes(), ISO_8859_1))
                    .collect(Collectors.joining());
            assertThat(transactions).contains(PUBLIC).doesNotContain(PLANTED);
            assertThat(outsider.node().node().pending()).isEmpty();
        } finally {
            machines.forEach(Machine::close);
        }
        assertThat(filesWith(PUBLIC)).isNotEmpty();
        assertThat(filesWith(PLANTED)).isEmpty();
        assertThat(logged.lines()).isNotEmpty().noneMatch(line -> line.contains(PLANTED));
    }

    private List<Path> filesWith(String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(outsider.file("data"))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    private static String refusal(Machine machine, String line) {
        CommandResult result = machine.run(line);
        assertThat(result.status()).as("%s: %s", line, result).isNotZero();
        assertThat(result.out() + result.err()).doesNotContain(PLANTED);
        return result.err();
    }

    private static Path token(Machine machine, String name, String scopes) {
        machine.succeed("token create " + name + " --scope " + scopes + " --out " + machine.file(name + ".token"));
        return machine.file(name + ".token");
    }

    private static Quorate client(Machine machine, Path token) {
        return Quorate.builder()
                .urls(machine.client().url().toString())
                .genesis(machine.file("genesis.json"))
                .tokenFile(token)
                .build();
    }

    @Test
    void twoServicesShareALogAndOneEntryIsProvenToAnOutsider() {
        String log = "validator-1/+invoices";
        assertThat(one.succeed("log share +invoices --writers validator-2 --retention 7y"))
                .contains("validator-1, validator-2 (private, generation 1)");
        try (Quorate seller = client(one, token(one, "billing", "append:+invoices"));
                Quorate buyer = client(two, token(two, "payables", "append:" + log))) {
            IntStream.range(0, 200)
                    .forEach(number -> seller.log(log)
                            .append(Event.of(PLANTED + number)
                                    .key(PLANTED + number % 50)
                                    .header(PLANTED, PLANTED)));
            seller.flush();
            assertThat(buyer.log(log)
                            .append("paid-7", Event.of("paid " + PLANTED).key(PLANTED + 7))
                            .join()
                            .index())
                    .isEqualTo(201);

            assertThat(buyer.log(log).readByKey(PLANTED + 7, 1, 10))
                    .map(ProvenEntry::index)
                    .containsExactly(8L, 58L, 108L, 158L, 201L);
            assertThat(buyer.log(log).follow().poll(Duration.ZERO))
                    .hasSize(201)
                    .first()
                    .extracting(ProvenEntry::text, ProvenEntry::headers)
                    .containsExactly(PLANTED + 0, List.of(EntryHeader.of(PLANTED, PLANTED)));
            assertThat(buyer.log(log).find("validator-2", "paid-7")).contains(201L);
            LogConsumer fromEnd = buyer.log(log).followFromEnd();
            assertThat(buyer.log(log)
                            .producer("import")
                            .append(5, Event.of(PLANTED))
                            .join()
                            .index())
                    .isEqualTo(202);
            assertThat(List.of(fromEnd, buyer.log(log).followFrom(202)))
                    .allSatisfy(consumer -> assertThat(consumer.poll(Duration.ZERO))
                            .map(ProvenEntry::text)
                            .containsExactly(PLANTED));
        }
        assertThat(two.succeed("log read " + log + " --index 8 --chain genesis.json --rpc-token-file "
                        + two.file("payables.token")))
                .isEqualTo(PLANTED + 7);

        two.succeed("receipt --log " + log + " --id paid-7 --disclose --out one.receipt");
        two.succeed("receipt --log " + log + " --from 201 --out sealed.receipt");
        two.succeed("log export " + log + " --disclose --out all.receipt");
        assertThat(two.succeed("verify one.receipt --chain genesis.json --log " + log))
                .containsOnlyOnce(PLANTED);
        assertThat(two.succeed("verify sealed.receipt --chain genesis.json"))
                .contains("encrypted")
                .doesNotContain(PLANTED);
        assertThat(two.succeed("verify all.receipt --chain genesis.json")).contains(PLANTED + 199);
        assertThat(refusal(outsider, "log read " + log)).contains("is not a reader");
        assertThat(refusal(outsider, "receipt --log " + log + " --from 1 --disclose --out x.receipt"))
                .contains("is not a reader");
    }

    @Test
    void noSlipSendsTheText() throws Exception {
        one.succeed("log share +slips --readers validator-2 --retention 1d");
        String asService = " --rpc-token-file " + token(one, "clerk", "append:+slips");
        String withOwnKey = " --key-file data/keystore/operator.json --passphrase-file passphrase";

        assertThat(refusal(one, "log append slips " + PLANTED)).contains("did you mean validator-1/+slips?");
        assertThat(refusal(one, "log append +slpis " + PLANTED)).contains("no private log of this name");
        assertThat(refusal(one, "log append slpis " + PLANTED + asService)).contains("requires the scope");
        assertThat(refusal(one, "log append slips " + PLANTED + withOwnKey)).contains("SIMILAR_LOG");
        assertThat(refusal(one, "log append +slips " + PLANTED + withOwnKey)).contains("only a node can append");
        assertThat(refusal(one, "log append +slips " + PLANTED + " --if-revision 9"))
                .contains("TERMS_CHANGED");
        assertThat(refusal(two, "log append validator-1/+slips " + PLANTED)).contains("not a writer");
        one.succeed("log append +slips first-" + PLANTED + " --id a");
        assertThat(refusal(one, "log append +slips " + PLANTED + " --id a")).contains("other data");

        try (Wiretap tap = new Wiretap(outsider.client().url());
                Quorate lost = Quorate.builder()
                        .urls(tap.url())
                        .genesis(one.file("genesis.json"))
                        .tokenFile(token(outsider, "guest", "admin"))
                        .build()) {
            assertThatThrownBy(lost.log("validator-1/+slips").append(PLANTED.getBytes(UTF_8))::join)
                    .hasMessageContaining("NOT_A_READER");
            assertThatThrownBy(lost::flush).isInstanceOf(QuorateException.class);
            assertThat(tap.requests()).contains("log.get").doesNotContain("log.append");
        }
    }

    @Test
    void aNewReaderGetsThePastOnlyByAGrantAndALostKeyIsRestoredOrReplaced() throws Exception {
        String log = "validator-1/+minutes";
        one.succeed("log share +minutes --writers validator-2 --retention 1d");
        two.succeed("log append " + log + " first-" + PLANTED);
        one.succeed("log share +minutes --readers validator-2,validator-3");
        two.succeed("log append " + log + " second-" + PLANTED + " --id second");
        three.awaitBlockAbove(two.height() - 1);

        assertThat(refusal(three, "log read " + log)).contains("--grant validator-3, or read from index 2");
        assertThat(three.succeed("log read " + log + " --from 2")).startsWith("second-");
        two.succeed("log share " + log + " --grant validator-3");
        assertThat(three.succeed("log read " + log + " --consistency linearizable"))
                .hasLineCount(2);

        one.succeed("log share +minutes --readers validator-2");
        one.succeed("log append +minutes third-" + PLANTED);
        assertThat(refusal(three, "log read " + log + " --from 3 --consistency linearizable"))
                .contains("is not a reader");

        loseReaderKey(two);
        assertThat(refusal(two, "log read " + log)).contains("lacks the reader key");
        Await.until(
                "the finding",
                two::toString,
                () -> two.node().node().warnings().toString().contains("reader_key"));
        two.succeed("key restore --in first.backup --passphrase-file passphrase --dir " + two.file("restored"));
        Files.copy(
                two.file("restored/data/keystore/reader.json"),
                two.file("data/keystore/reader.json"),
                StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(two.succeed("log read " + log)).hasLineCount(3);

        loseReaderKey(two);
        two.succeed("log key --replace");
        assertThat(refusal(two, "log read " + log)).contains("nobody has granted");
        one.awaitBlockAbove(two.height() - 1);
        one.succeed("log share +minutes --readers validator-2 --grant validator-2");
        assertThat(two.succeed("log read " + log + " --consistency linearizable"))
                .hasLineCount(3);
        assertThat(two.succeed("log append " + log + " second-" + PLANTED + " --id second"))
                .contains("already has this id and data");
    }

    private static void loseReaderKey(Machine machine) throws Exception {
        long height = machine.height();
        machine.close();
        Files.delete(machine.file("data/keystore/reader.json"));
        machine.start(QUICK);
        machine.awaitBlockAbove(height);
    }
}
