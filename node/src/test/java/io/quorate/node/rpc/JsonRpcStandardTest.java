package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.json.JsonSchema;
import io.quorate.api.json.Parameter;
import io.quorate.network.LogCapture;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;

/** The examples of the JSON-RPC 2.0 specification, section 7, and further requirements of its text. */
class JsonRpcStandardTest {
    private final List<String> called = new ArrayList<>();
    private JsonRpc.Turns turns = MethodsFixture.AT_ONCE;

    private final JsonRpc rpc = new JsonRpc(
            RpcMetrics.NONE,
            List.of(
                    method(
                            "subtract",
                            numbers(true, "minuend", "subtrahend"),
                            values -> IntNode.valueOf(values.get("minuend").intValue()
                                    - values.get("subtrahend").intValue())),
                    method(
                            "sum",
                            numbers(true, "a", "b", "c"),
                            values -> IntNode.valueOf(values.get("a").intValue()
                                    + values.get("b").intValue()
                                    + values.get("c").intValue())),
                    listener("update", "a", "b", "c", "d", "e"),
                    listener("notify_sum", "a", "b", "c"),
                    listener("notify_hello", "a"),
                    method(
                            "get_data",
                            List.of(),
                            values -> Json.array().add("hello").add(5)),
                    method(
                            "echo",
                            List.of(new Parameter(
                                    "text", new JsonSchema.Text(0, JsonSchema.MAX_TEXT), false, Optional.empty(), "")),
                            values -> Json.object()
                                    .put("text", values.path("text").asString("nothing"))),
                    method("break", List.of(), values -> {
                        throw new IllegalStateException("on purpose");
                    }),
                    method("overflow", List.of(), values -> {
                        throw new StackOverflowError("on purpose");
                    })),
            new Permissions(name -> name, InstantSource.system()),
            100,
            (from, next, refuse) -> turns.resume(from, next, refuse));

    private static RpcMethod method(String name, List<Parameter> parameters, Function<JsonNode, JsonNode> result) {
        return new RpcMethod(
                name,
                "",
                parameters,
                Json.object(),
                List.of(),
                Scope.READ,
                false,
                arguments ->
                        CompletableFuture.completedFuture(new RpcAnswer.Result<>(result.apply(arguments.values()))));
    }

    private static List<Parameter> numbers(boolean required, String... names) {
        return Stream.of(names)
                .map(name -> new Parameter(
                        name,
                        new JsonSchema.IntegerRange(Long.MIN_VALUE, Long.MAX_VALUE),
                        required,
                        Optional.empty(),
                        ""))
                .toList();
    }

    private RpcMethod listener(String name, String... parameters) {
        return method(name, numbers(false, parameters), values -> {
            called.add(name);
            return Json.object();
        });
    }

    private Optional<JsonNode> answer(String body) {
        return rpc.answer(
                        body.getBytes(StandardCharsets.UTF_8),
                        Caller.overHttp(
                                ResourceScope.LOCAL,
                                Rights.DEVELOPER,
                                new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)))
                .join()
                .map(bytes -> RpcHarness.parse(new String(bytes, StandardCharsets.UTF_8)));
    }

    private void assertAnswer(String body, String expected) {
        assertThat(answer(body)).contains(RpcHarness.parse(expected));
    }

    /** Checks an error response, except for the text of its message. */
    private void assertFails(String body, int code, String id) {
        JsonNode answer = answer(body).orElseThrow();
        assertThat(answer.at("/error/code").intValue()).as(answer.toString()).isEqualTo(code);
        assertThat(answer.at("/error/message").stringValue()).isNotBlank();
        assertThat(answer.get("id")).isEqualTo(RpcHarness.parse(id));
        assertThat(answer.get("jsonrpc").stringValue()).isEqualTo("2.0");
        assertThat(answer.has("result")).isFalse();
    }

    @Test
    void positionalParameters() {
        assertAnswer(
                "{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"params\": [42, 23], \"id\": 1}",
                "{\"jsonrpc\": \"2.0\", \"result\": 19, \"id\": 1}");
        assertAnswer(
                "{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"params\": [23, 42], \"id\": 2}",
                "{\"jsonrpc\": \"2.0\", \"result\": -19, \"id\": 2}");
    }

    @Test
    void namedParameters() {
        assertAnswer(
                "{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"params\": {\"subtrahend\": 23, \"minuend\": 42},"
                        + " \"id\": 3}",
                "{\"jsonrpc\": \"2.0\", \"result\": 19, \"id\": 3}");
        assertAnswer(
                "{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"params\": {\"minuend\": 42, \"subtrahend\": 23},"
                        + " \"id\": 4}",
                "{\"jsonrpc\": \"2.0\", \"result\": 19, \"id\": 4}");
    }

    @Test
    void aNotificationRunsWithoutAResponse() {
        assertThat(answer("{\"jsonrpc\": \"2.0\", \"method\": \"update\", \"params\": [1,2,3,4,5]}"))
                .isEmpty();
        assertThat(answer("{\"jsonrpc\": \"2.0\", \"method\": \"foobar\"}")).isEmpty();
        assertThat(called).containsExactly("update");
    }

    @Test
    void aFailedNotificationGetsNoResponse() {
        assertThat(answer("{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"params\": [1]}"))
                .isEmpty();
    }

    @Test
    void unknownMethod() {
        assertFails("{\"jsonrpc\": \"2.0\", \"method\": \"foobar\", \"id\": \"1\"}", -32601, "\"1\"");
    }

    @Test
    void theErrorForAnUnknownMethodSuggestsTheNearest() {
        JsonNode answer = answer("{\"jsonrpc\": \"2.0\", \"method\": \"substract\", \"id\": 1}")
                .orElseThrow();
        assertThat(answer.at("/error/data/nearest").stringValue()).isEqualTo("subtract");
        assertThat(answer.at("/error/message").stringValue()).contains("subtract");
    }

    @Test
    void invalidJson() {
        assertFails("{\"jsonrpc\": \"2.0\", \"method\": \"foobar, \"params\": \"bar\", \"baz]", -32700, "null");
    }

    @Test
    void invalidRequest() {
        assertFails("{\"jsonrpc\": \"2.0\", \"method\": 1, \"params\": \"bar\"}", -32600, "null");
    }

    @Test
    void batchOfInvalidJson() {
        assertFails(
                "[{\"jsonrpc\": \"2.0\", \"method\": \"sum\", \"params\": [1,2,4], \"id\": \"1\"},"
                        + "{\"jsonrpc\": \"2.0\", \"method\"]",
                -32700,
                "null");
    }

    @Test
    void emptyBatch() {
        assertFails("[]", -32600, "null");
    }

    @Test
    void invalidBatches() {
        JsonNode one = answer("[1]").orElseThrow();
        assertThat(one).hasSize(1);
        assertThat(one.at("/0/error/code").intValue()).isEqualTo(-32600);
        JsonNode three = answer("[1,2,3]").orElseThrow();
        assertThat(three).hasSize(3).allSatisfy(each -> {
            assertThat(each.at("/error/code").intValue()).isEqualTo(-32600);
            assertThat(each.get("id").isNull()).isTrue();
        });
    }

    @Test
    void aBatchGetsAResponsePerCall() {
        JsonNode answers = answer("["
                        + "{\"jsonrpc\": \"2.0\", \"method\": \"sum\", \"params\": [1,2,4], \"id\": \"1\"},"
                        + "{\"jsonrpc\": \"2.0\", \"method\": \"notify_hello\", \"params\": [7]},"
                        + "{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"params\": [42,23], \"id\": \"2\"},"
                        + "{\"foo\": \"boo\"},"
                        + "{\"jsonrpc\": \"2.0\", \"method\": \"foo.get\", \"params\": {\"name\": \"myself\"}, \"id\":"
                        + " \"5\"},"
                        + "{\"jsonrpc\": \"2.0\", \"method\": \"get_data\", \"id\": \"9\"}]")
                .orElseThrow();
        assertThat(answers).hasSize(5);
        assertThat(answers.at("/0/result").intValue()).isEqualTo(7);
        assertThat(answers.at("/1/result").intValue()).isEqualTo(19);
        assertThat(answers.at("/2/error/code").intValue()).isEqualTo(-32600);
        assertThat(answers.at("/2/id").isNull()).isTrue();
        assertThat(answers.at("/3/error/code").intValue()).isEqualTo(-32601);
        assertThat(answers.at("/3/id").stringValue()).isEqualTo("5");
        assertThat(answers.at("/4/result")).isEqualTo(RpcHarness.parse("[\"hello\", 5]"));
        assertThat(called).containsExactly("notify_hello");
    }

    @Test
    void aBatchOfNotificationsGetsNoResponse() {
        assertThat(answer("[{\"jsonrpc\": \"2.0\", \"method\": \"notify_sum\", \"params\": [1,2,4]},"
                        + "{\"jsonrpc\": \"2.0\", \"method\": \"notify_hello\", \"params\": [7]}]"))
                .isEmpty();
        assertThat(called).containsExactly("notify_sum", "notify_hello");
    }

    @Test
    void aBatchOverTheLimitIsRefusedAsAWhole() {
        String call = "{\"jsonrpc\": \"2.0\", \"method\": \"update\"}";
        assertFails("[" + String.join(",", Collections.nCopies(101, call)) + "]", -32600, "null");
        assertThat(called).isEmpty();
    }

    @Test
    void idsAreEchoedExactly() {
        for (String id : List.of("null", "\"\"", "-1", "1.50", "123456789012345678901234567890", "\"\\u00e9\\n\"")) {
            String body = "{\"jsonrpc\": \"2.0\", \"method\": \"get_data\", \"id\": " + id + "}";
            String answer = new String(
                    rpc.answer(
                                    body.getBytes(StandardCharsets.UTF_8),
                                    Caller.overHttp(
                                            ResourceScope.LOCAL,
                                            Rights.DEVELOPER,
                                            new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)))
                            .join()
                            .orElseThrow(),
                    StandardCharsets.UTF_8);
            assertThat(answer).contains("\"id\":" + id.replace("\\u00e9", "\u00e9"));
        }
    }

    @Test
    void idsOfOtherTypesAreInvalid() {
        for (String id : List.of("true", "[]", "{}")) {
            assertFails("{\"jsonrpc\": \"2.0\", \"method\": \"get_data\", \"id\": " + id + "}", -32600, "null");
        }
    }

    @Test
    void theVersionIsRequired() {
        assertFails("{\"method\": \"get_data\", \"id\": 1}", -32600, "1");
        assertFails("{\"jsonrpc\": \"1.0\", \"method\": \"get_data\", \"id\": 1}", -32600, "1");
        assertFails("{\"jsonrpc\": 2.0, \"method\": \"get_data\", \"id\": 1}", -32600, "1");
    }

    @Test
    void wrongParametersAreNamed() {
        String subtract = "{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"id\": 1, \"params\": ";
        for (String params : List.of(
                "{\"minuend\": 1}",
                "[1]",
                "{\"minuend\": 1, \"subtrahend\": null}",
                "{\"minuend\": 1, \"subtrahend\": \"2\"}",
                "{\"minuend\": 1, \"subtrahend\": 2.0}",
                "{\"minuend\": 1, \"subtrahend\": 1e999999}",
                "{\"minuend\": 1, \"subtrahend\": 99999999999999999999}")) {
            assertFails(subtract + params + "}", -32602, "1");
            JsonNode error = answer(subtract + params + "}").orElseThrow().get("error");
            assertThat(error.at("/data/parameter").stringValue()).isEqualTo("subtrahend");
        }
        JsonNode unknown = answer(subtract + "{\"minuend\": 1, \"subtrahend\": 2, \"extra\": 3}}")
                .orElseThrow();
        assertThat(unknown.at("/error/data/parameter").stringValue()).isEqualTo("extra");
        assertFails(subtract + "[1, 2, 3]}", -32602, "1");
    }

    @Test
    void anOptionalParameterMayBeNull() {
        assertAnswer(
                "{\"jsonrpc\": \"2.0\", \"method\": \"echo\", \"params\": [null], \"id\": 1}",
                "{\"jsonrpc\": \"2.0\", \"result\": {\"text\": \"nothing\"}, \"id\": 1}");
    }

    @Test
    void aLoneSurrogateIsRefused() {
        assertFails("{\"jsonrpc\": \"2.0\", \"method\": \"echo\", \"params\": [\"\\ud800\"], \"id\": 1}", -32602, "1");
    }

    @Test
    void anExceptionBecomesAnInternalErrorWithoutDetails() {
        try (LogCapture log = new LogCapture("io.quorate.node.rpc")) {
            JsonNode answer = answer("{\"jsonrpc\": \"2.0\", \"method\": \"break\", \"id\": 1}")
                    .orElseThrow();
            assertThat(answer.at("/error/code").intValue()).isEqualTo(-32603);
            assertThat(answer.toString()).doesNotContain("on purpose");
            assertThat(log.lines()).hasSize(1);
        }
    }

    @Test
    void namesThatCollideInJacksonsTableDoNotSpoilLaterCalls() {
        // Jackson's hash of a name of eight bytes is mix(first four) + 33 * last four, whatever its seed.
        IntUnaryOperator mix = four -> (four + (four >>> 15)) ^ ((four + (four >>> 15)) >>> 9);
        int target = mix.applyAsInt(0x6a736f6e) + 33 * 0xff727063; // "jsonrpc"
        int inverseOf33 = 0x3e0f83e1;
        Stream<String> colliding = new Random(1)
                .ints()
                .map(first -> (first & 0x1f1f1f1f) | 0x40404040)
                .mapToObj(first -> ByteBuffer.allocate(8)
                        .putInt(first)
                        .putInt((target - mix.applyAsInt(first)) * inverseOf33)
                        .array())
                .map(name -> new String(name, StandardCharsets.ISO_8859_1))
                .filter(name -> name.chars().allMatch(c -> c > '"' && c < 127 && c != '\\'))
                .distinct()
                .limit(600);
        Stream<String> many = IntStream.range(0, 6_001).mapToObj(i -> "r" + i); // makes Jackson empty its table
        for (Stream<String> names : List.of(many, colliding)) {
            answer(names.collect(Collectors.joining("\":0,\"", "{\"", "\":0}")));
        }

        for (int i = 0; i < 100; i++) {
            assertThat(answer("{\"jsonrpc\": \"2.0\", \"method\": \"subtract\", \"id\": 1, \"params\": [3, 1]}")
                            .orElseThrow()
                            .has("result"))
                    .isTrue();
        }
    }

    @Test
    void hostileJsonIsAParseError() {
        String call = "{\"jsonrpc\": \"2.0\", \"method\": \"echo\", \"id\": 1, \"params\": %s}";
        for (String body : List.of(
                "",
                " ",
                "1e9999999999",
                call.formatted("[1e-9999999999]"),
                "{\"jsonrpc\": \"2.0\", \"jsonrpc\": \"2.0\", \"method\": \"echo\", \"id\": 1}",
                String.format(call, "[\"a\"] ") + "{}",
                String.format(call, "[".repeat(40) + "]".repeat(40)),
                String.format(call, "[\"" + "a".repeat(300_000) + "\"]"),
                String.format(call, "{\"" + "a".repeat(300) + "\": 1}"),
                String.format(call, "[" + "1".repeat(100) + "]"),
                String.format(call, "[" + "{},".repeat(100_000) + "{}]"),
                String.format(call, "[NaN]"),
                "\ufeff" + String.format(call, "[]"))) {
            JsonNode answer = answer(body).orElseThrow();
            assertThat(answer.at("/error/code").intValue())
                    .as(body.length() > 100 ? body.substring(0, 100) : body)
                    .isEqualTo(-32700);
        }
    }

    @Test
    void otherEncodingsAreAParseError() {
        byte[] body = "{\"jsonrpc\": \"2.0\", \"method\": \"echo\", \"id\": 1}".getBytes(StandardCharsets.UTF_16);
        JsonNode answer = RpcHarness.parse(new String(
                rpc.answer(
                                body,
                                Caller.overHttp(
                                        ResourceScope.LOCAL,
                                        Rights.DEVELOPER,
                                        new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)))
                        .join()
                        .orElseThrow(),
                StandardCharsets.UTF_8));
        assertThat(answer.at("/error/code").intValue()).isEqualTo(-32700);
    }

    /** Subclasses of Error must be caught too, or the caller would get no response. */
    @Test
    void aJavaErrorIsAnsweredAndLogged() {
        try (LogCapture log = new LogCapture("io.quorate.node.rpc")) {
            JsonNode answer = answer("{\"jsonrpc\": \"2.0\", \"method\": \"overflow\", \"id\": 1}")
                    .orElseThrow();

            assertThat(answer.at("/error/code").intValue()).isEqualTo(-32603);
            assertThat(answer.at("/id").intValue()).isEqualTo(1);
            assertThat(log.lines()).anyMatch(line -> line.contains("unexpected exception"));
        }
    }

    @Test
    void anotherCallerGetsATurnBetweenTheNotificationsOfABatch() {
        String call = "{\"jsonrpc\": \"2.0\", \"method\": \"update\"}";
        byte[] batch = Collections.nCopies(100, call).toString().getBytes(StandardCharsets.UTF_8);
        ResourceScope eve = ResourceScope.client("eve");
        Caller caller = Caller.overHttp(eve, Rights.DEVELOPER, new Capacity(Limit.NONE).open(eve, 0));
        CompletableFuture<CompletableFuture<Optional<byte[]>>> answer = new CompletableFuture<>();
        CompletableFuture<Integer> callsBefore = new CompletableFuture<>();

        try (Workers workers = new Workers(1, 10, new LimitTree(WorkClocks.of(() -> 0)))) {
            turns = workers::resume;
            Runnable both = () -> {
                workers.run(ResourceScope.client("shop"), () -> callsBefore.complete(called.size()), () -> {});
                answer.complete(rpc.answer(batch, caller));
            };
            workers.run(eve, both, () -> {});

            assertThat(answer.join().join()).isEmpty();
            assertThat(callsBefore.join()).isLessThan(100);
            assertThat(called).hasSize(100);
        }
    }

    @Test
    void theRestOfABatchThatGetsNoTurnIsNotExecuted() {
        String call = "{\"jsonrpc\": \"2.0\", \"method\": \"update\", \"id\": 1}";
        turns = (from, next, refuse) -> (called.size() < 2 ? next : refuse).run();

        JsonNode answers = answer(Collections.nCopies(4, call).toString()).orElseThrow();

        assertThat(called).hasSize(2);
        assertThat(answers).hasSize(4);
        assertThat(answers.findValues("done")).containsExactly(BooleanNode.FALSE, BooleanNode.FALSE);
    }
}
