package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import com.google.protobuf.StringValue;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.ModuleAnswers;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.client.About;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Receipt;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** RPC and the Java client with a third party's module. */
class ModuleRpcTest {
    private static InProcessCluster cluster;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        cluster = CounterChain.in(base).start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private final ClusterNode counter = cluster.node("alice");
    private final QuorateClient client = QuorateClient.at(counter.rpcUrl());

    private JsonNode ask(String method, String params) {
        try (TestSocket socket = new TestSocket(counter.rpcAddress())) {
            return socket.call(method, params);
        }
    }

    private JsonNode count(String name) {
        return ask("module.call", "['counter','" + name + "']");
    }

    @Test
    void theModulesAreListedWithTheirSchemas() throws Exception {
        ModuleSchemas schemas = client.schemas();

        assertThat(schemas.all())
                .extracting(ModuleSchema::name)
                .containsExactly("kv", "counter", "staking", "slashing", "members", "governance");
        assertThat(schemas.table("counter/counts")).isPresent();
    }

    @Test
    void aQuerySeesTheCallsBeforeIt() throws Exception {
        assertThat(count("a").at("/result/result").asString()).isEqualTo("1");
        assertThat(count("a").at("/result/result").asString()).isEqualTo("2");

        assertThat(ask("module.query", "['counter','a']").at("/result/answer").asString())
                .isEqualTo("2");
        assertThat(client.query("counter", StringValue.of("a"), Int64Value.getDefaultInstance()))
                .isEqualTo(Int64Value.of(2));
        assertThatIOException()
                .isThrownBy(() -> client.query("counter", StringValue.of("a"), Empty.getDefaultInstance()))
                .withMessageContaining("google.protobuf.Int64Value");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            module.call   | ['countr','a']              | INVALID_PARAMS      | ``                  | did you mean "counter"
            module.call   | ['kv',{'putt':{}}]          | INVALID_PARAMS      | ``                  | expected {put:
            module.call   | ['staking',{'leave':{}}]    | INVALID_PARAMS      | ``                  | quorate validator
            module.call   | ['counter','']              | TRANSACTION_REFUSED | MALFORMED_OPERATION | the name is empty
            module.call   | ['counter','step']          | TRANSACTION_FAILED  | RESERVED            | the name step is reserved
            module.call   | ['counter','bug']           | TRANSACTION_FAILED  | MODULE_ERROR        | unexpected exception
            module.call   | ['counter',null]            | INVALID_PARAMS      | ``                  | "call" is required
            module.query  | ['counter',null]            | INVALID_PARAMS      | ``                  | "query" is required
            system.identity | {'publicKey':''}          | INVALID_PARAMS      | ``                  | a public key has 1 to
            module.query  | ['counter','none']          | NOT_FOUND           | NO_COUNTER          | there is no counter none
            module.query  | ['counter','']              | INVALID_PARAMS      | MALFORMED_QUERY     | the name is empty
            module.query  | ['counter','bug']           | INTERNAL_ERROR      | MODULE_ERROR        | unexpected exception
            module.query  | ['staking',{}]              | INVALID_PARAMS      | UNKNOWN_MODULE      | answers queries
            chain.receipt | {'table':'a/b','key':'k'}   | INVALID_PARAMS      | ``                  | has no table "a/b"
            chain.receipt | {'table':'counter/counts'}  | INVALID_PARAMS      | ``                  | "key" is required
            chain.receipt | {'key':'k','content':true}  | INVALID_PARAMS      | ``                  | "tx" is required
            subscribe     | ['events']                  | INVALID_PARAMS      | ``                  | "module" is required
            subscribe     | {'topic':'calls','module':'x'} | INVALID_PARAMS   | ``                  | has no module "x"
            """)
    void anErrorHasItsCodesAndItsReason(String method, String params, ErrorCode error, String code, String reason) {
        JsonNode answer = ask(method, params);

        assertThat(answer.at("/error/message").asString()).contains(reason);
        assertThat(answer.at("/error/code").asInt()).isEqualTo(error.number());
        assertThat(answer.at("/error/data/code").asString()).isEqualTo(code);
    }

    @Test
    void aCallBeyondTheLimitsOfTheParserIsNotReportedAsMalformed() {
        ObjectNode call = Json.object().put("module", "counter").put("call", "x".repeat(600_000));

        assertThatThrownBy(() -> client.call("module.call", call, ModuleAnswers.Called.class))
                .hasMessageStartingWith("the request exceeds a limit: ");
    }

    @Test
    void malformedCallsDoNotOpenTheCircuitBreaker() {
        for (int i = 0; i < 20; i++) {
            assertThat(count("").has("error")).isTrue();
        }

        assertThat(ask("system.register", "['web-1']").at("/result/registered").asBoolean())
                .isTrue();
    }

    @Test
    void subscribersGetTheEventsAndSuccessfulCallsOfOneModule() {
        try (TestSocket events = new TestSocket(counter.rpcAddress());
                TestSocket calls = new TestSocket(counter.rpcAddress())) {
            events.call("subscribe", "{'topic':'events','module':'counter'}");
            calls.call("subscribe", "{'topic':'calls','module':'counter'}");

            assertThat(ask("system.register", "['web-2']").has("result")).isTrue();
            assertThat(count("step").has("error")).isTrue();
            ObjectNode called = (ObjectNode) count("b").get("result");

            assertThat(events.notification().get("event"))
                    .hasToString("{\"name\":\"counter.counted\",\"fields\":{\"name\":\"b\"}}");
            assertThat(calls.notification().get("event"))
                    .isEqualTo(called.retain("txId", "sender", "result").put("call", "b"));
        }
    }

    @Test
    void aReceiptOfAnEntryProvesNoOtherTableKeyOrValue() throws Exception {
        OfflineVerifier verifier = new OfflineVerifier(GenesisFormat.read(cluster.genesisFile()));
        Receipt receipt = client.receipt(new About.TableEntry(CounterModule.COUNTS, "step"), Optional.empty());
        Receipt.Entry entry = (Receipt.Entry) receipt.claim();
        byte[] otherValue = Int64Value.of(2).toByteArray();

        assertThat(verifier.verify(StoredForms.encode(receipt), Optional.empty()))
                .isInstanceOf(Outcome.Proven.class);
        for (Receipt.Entry claim : List.of(
                new Receipt.Entry("counter/other", entry.name(), entry.value(), entry.proof()),
                new Receipt.Entry(entry.kind(), "stop", entry.value(), entry.proof()),
                new Receipt.Entry(entry.kind(), entry.name(), Optional.of(otherValue), entry.proof()))) {
            Receipt forged =
                    new Receipt(receipt.checkpoint(), receipt.steps(), receipt.descent(), claim, receipt.seal());
            assertThat(verifier.verify(forged.sealed(StoredForms.seal(forged)), Optional.empty()))
                    .isInstanceOf(Outcome.Unproven.class);
        }
    }
}
