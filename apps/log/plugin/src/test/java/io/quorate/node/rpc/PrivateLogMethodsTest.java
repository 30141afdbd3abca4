package io.quorate.node.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.log.ProducerNames;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.SharePrivate;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** private-logs.md, What a node does. The node is alice's, and the test acts for bob. */
class PrivateLogMethodsTest extends HistoryFixture {
    private static final String LOG = "bob/+orders";
    private static final ReaderSecret ALICE = key(DevelopmentKeys.ALICE);
    private static final ReaderSecret BOB = key(DevelopmentKeys.BOB);

    private static ReaderSecret key(DevelopmentKeys member) {
        return new ReaderSecret(member.key(KeyPurpose.READER).seed());
    }

    private static GenerationSecret secret(long generation) {
        return new GenerationSecret(
                LOG, generation, Sha256.hash(new byte[] {(byte) generation}).toBytes());
    }

    private void bobSends(Operation operation) {
        Transaction transaction = signed(DevelopmentKeys.BOB, operation);
        assertThat(rpc.node.submit(transaction).join()).isEmpty();
        assertThat(rpc.node.find(transaction.id()).orElseThrow().result()).isInstanceOf(TransactionResult.Ok.class);
    }

    /** @param ofAlice the secret that alice gets, if she is a reader */
    private void begin(long generation, GenerationSecret... ofAlice) {
        bobSends(PrivacyCalls.share(SharePrivate.newBuilder()
                .setTerms(LogCalls.terms(
                        LOG, ofAlice.length == 0 ? List.of() : List.of("alice"), Duration.ofDays(1), false))
                .setGeneration(generation)
                .setCheck(secret(generation).check())
                .addWraps(secret(generation).wrap("bob", BOB.publicKey()))
                .addAllWraps(Stream.of(ofAlice)
                        .map(secret -> secret.wrap("alice", ALICE.publicKey()))
                        .toList())
                .build()));
    }

    private void bobAppends(long generation, String text, UnaryOperator<NewEntry.Builder> spoil) {
        NewEntry plain = NewEntry.newBuilder()
                .setData(ByteString.copyFromUtf8(text))
                .setEntryKey(ByteString.copyFromUtf8("k"))
                .build();
        NewEntry sealed =
                secret(generation).seal("bob", BOB, plain, Arrays.copyOf(text.getBytes(UTF_8), Envelope.SALT_BYTES));
        bobSends(BatchCalls.append(
                Batch.newBuilder().setLog(LOG).setGeneration(generation).build(),
                spoil.apply(sealed.toBuilder()).build()));
    }

    private String read(String parameters) {
        return rpc.result("log.read", "{'log':'" + LOG + "','disclose':true" + parameters + "}")
                .get("entries")
                .valueStream()
                .map(entry -> entry.has("sealed") ? "?" : entry.get("data").asString())
                .collect(Collectors.joining(" "));
    }

    private String append(String text, String id) {
        return rpc.result("log.append", "['" + LOG + "','" + text + "','" + id + "']")
                .get("outcome")
                .asString();
    }

    @BeforeEach
    void bothPublishTheirKeys() {
        assertThat(rpc.result("log.publishKey", "[]").get("isNew").asBoolean()).isTrue();
        bobSends(PrivacyCalls.publishKey(BOB.publicKey(), false));
    }

    @Test
    void aReaderGetsTheGenerationsThatItWasGivenAndSearchesThemByKey() {
        begin(1);
        bobAppends(1, "early", UnaryOperator.identity());
        begin(2, secret(2));
        bobAppends(2, "shared", UnaryOperator.identity());
        begin(3);
        bobAppends(3, "late", UnaryOperator.identity());

        for (String key : List.of("", ",'entryKey':'k'")) {
            assertThat(rpc.error("log.read", "{'log':'" + LOG + "','disclose':true" + key + "}")
                            .get("data")
                            .toString())
                    .contains("NOT_GRANTED", "\"readableFrom\":2");
            assertThat(read(",'from':2" + key)).isEqualTo("shared");
            assertThat(rpc.error("log.read", "{'log':'" + LOG + "','disclose':true,'from':3" + key + "}")
                            .at("/data/code")
                            .asString())
                    .isEqualTo("NOT_A_READER");
        }
        assertThat(rpc.result("log.read", "['" + LOG + "']").findValuesAsString("sealed"))
                .hasSize(3);

        begin(4, secret(4));
        bobSends(PrivacyCalls.grant(
                LOG,
                List.of(secret(1).wrap("alice", ALICE.publicKey()), secret(3).wrap("alice", ALICE.publicKey()))));
        assertThat(read(",'entryKey':'k'")).isEqualTo("early shared late");
        assertThat(read(",'entryKey':'k','limit':2")).isEqualTo("early shared");
        assertThat(read(",'entryKey':'other'")).isEmpty();
    }

    @Test
    void aSpoiltEntryIsMarkedAndAWrongSecretNamesItsGranter() {
        begin(1, secret(1));
        bobAppends(1, "garbage", entry -> entry.setData(entry.getData().concat(ByteString.fromHex("00"))));
        bobAppends(1, "hidden from a search", NewEntry.Builder::clearEntryKey);
        bobAppends(1, "good", UnaryOperator.identity());
        begin(2, new GenerationSecret(LOG, 2, new byte[32]));
        bobAppends(2, "next", UnaryOperator.identity());

        assertThat(read("")).isEqualTo("? ? good");
        assertThat(read(",'entryKey':'k'")).isEqualTo("? good");
        assertThat(rpc.error("log.read", "['" + LOG + "',4]").get("message").asString())
                .startsWith("bob has given alice a wrong secret");
        assertThat(rpc.error("log.append", "['" + LOG + "','x']")
                        .at("/data/code")
                        .asString())
                .isEqualTo("NOT_GRANTED");
    }

    @Test
    void anAppendThatAChangeOfReadersOvertakesIsSealedAgainAndArrivesOnce() {
        begin(1, secret(1));
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        rpc.node.behave(transaction -> {
            rpc.node.behave(ledger);
            begin(2, secret(2));
            return ledger.of(transaction);
        });

        assertThat(append("once", "a")).isEqualTo("appended");

        assertThat(rpc.result("log.read", "{'log':'" + LOG + "','disclose':false}")
                        .findValuesAsString("dataHex"))
                .singleElement()
                .asString()
                .startsWith("0100000002");
        begin(3, secret(3));
        assertThat(append("once", "a")).isEqualTo("repeated");
        assertThat(append("other", "a")).isEqualTo("conflict");
    }

    @Test
    void aProducersRepetitionIsComparedByItsPlainText() {
        begin(1, secret(1));
        String producer = ProducerNames.temporary(System.currentTimeMillis(), new byte[12]);
        String batch = "{'log':'" + LOG + "','producer':'" + producer + "','previous':0,'entries':[{'data':'x'}]}";
        rpc.result("log.appendBatch", batch);
        begin(2, secret(2));

        assertThat(rpc.result("log.appendBatch", batch).at("/entries/0/outcome").asString())
                .isEqualTo("repeated");
        assertThat(append("x", producer + "-1")).isEqualTo("repeated");
        assertThat(append("y", producer + "-1")).isEqualTo("conflict");
    }

    @Test
    void aSlipOrALagIsRefusedBeforeAnythingIsSigned() {
        begin(1, secret(1));
        rpc.result("log.share", "['+own',[],1000]");
        rpc.result("log.append", "['plain','x']");
        int before = rpc.node.submitted().size();

        Map.of(
                        "bob/orders",
                        "SIMILAR_LOG",
                        "own",
                        "SIMILAR_LOG",
                        "@own",
                        "SIMILAR_LOG",
                        "bob/+ordres",
                        "NO_SUCH_LOG",
                        "+plain",
                        "NO_SUCH_LOG")
                .forEach((name, code) -> assertThat(rpc.error("log.append", "['" + name + "','planted']")
                                .toString())
                        .contains(code)
                        .doesNotContain("planted"));
        rpc.node.lag(Lag.BEHIND);
        assertThat(rpc.error("log.append", "['" + LOG + "','x']")
                        .at("/data/lagging")
                        .asBoolean())
                .isTrue();
        rpc.node.lag(Lag.NONE);
        rpc.node.becomeUnhealthy("stalled");
        assertThat(rpc.error("log.append", "['" + LOG + "','x']").get("message").asString())
                .contains("no recent block");

        assertThat(rpc.node.submitted()).hasSize(before);
    }

    @Test
    void anotherKeyOfAReaderIsTakenOnlyWhenTheOwnerNamesTheReaders() {
        rpc.result("log.share", "{'log':'+own','writers':[],'retentionMillis':1000,'readers':['bob']}");
        bobSends(PrivacyCalls.publishKey(key(DevelopmentKeys.EVE).publicKey(), true));

        rpc.result("log.share", "['+own',['bob'],2000]");
        assertThat(rpc.result("log.get", "['+own']").at("/log/generation").asLong())
                .isOne();
        rpc.result("log.share", "{'log':'+own','writers':[],'retentionMillis':1000,'readers':['bob']}");
        assertThat(rpc.result("log.get", "['+own']").at("/log/generation").asLong())
                .isEqualTo(2);
    }

    @Test
    void theLongestEntryFitsAndABadKeyIsNamed() {
        begin(1, secret(1));
        String longest = "x".repeat(LogCalls.MAX_DATA_BYTES);
        append(longest, "a");
        assertThat(read("")).isEqualTo(longest);

        byte[] invalid = new byte[BOB.publicKey().size()];
        Arrays.fill(invalid, (byte) 0xff);
        bobSends(PrivacyCalls.publishKey(ByteString.copyFrom(invalid), true));
        assertThat(rpc.error("log.share", "['+own',['bob'],1000]")
                        .get("message")
                        .asString())
                .startsWith("bob has published an invalid reader key");
    }
}
