package io.quorate.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers.Identity;
import io.quorate.api.rpc.BuiltInAnswers.State;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.cli.bench.HttpPool.Reply;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks a node for its chain id, the time of its newest block, and whose some keys are. */
final class ChainProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int CALL_CHARACTERS = 256;
    private static final int FIXED_CALLS = 3;

    private ChainProbe() {}

    sealed interface Found {
        /**
         * The node's chain, and the time of its newest final block.
         *
         * @param operator the identity of the node's own operator key
         * @param keys the identities of the keys that were asked for, in their order
         */
        record Chain(ChainId id, BlockTime head, Identity operator, List<Identity> keys) implements Found {}

        record Failed(String kind) implements Found {}
    }

    /** Sends the calls. Must be called on the pool's thread, which also completes the result. */
    static CompletableFuture<Found> ask(HttpPool httpPool, List<PublicKey> keys) {
        CompletableFuture<Found> found = new CompletableFuture<>();
        Calls calls = new Calls(CALL_CHARACTERS)
                .call("system.get_state", "{\"limit\":0,\"consistency\":\"stale\"}")
                .call("chain.head", "{}")
                .call("system.identity", "{}");
        keys.forEach(key -> calls.call(
                "system.identity", "{\"publicKey\":\"" + key.address().toHex() + "\"}"));
        httpPool.post(calls.body(), TIMEOUT.toNanos(), reply -> {
            if (reply instanceof Reply.Body body) {
                found.complete(read(BatchAnswers.read(body.bytes(), FIXED_CALLS + keys.size())));
            } else {
                found.complete(
                        new Found.Failed(reply instanceof Reply.Lost lost ? lost.kind() : FailureKinds.MALFORMED));
            }
        });
        return found;
    }

    private static Identity identity(JsonNode answer) {
        return Json.parseAnswer(BatchAnswers.result(answer), Identity.class);
    }

    private static Found read(List<JsonNode> answers) {
        JsonNode state = BatchAnswers.result(answers.get(0));
        if (state.isMissingNode()) {
            return new Found.Failed(BatchAnswers.kind(answers.get(0)));
        }
        JsonNode head = BatchAnswers.result(answers.get(1));
        try {
            // A chain without a final block has no head. Its first block takes the clock's time.
            BlockTime time = head.isMissingNode()
                    ? new BlockTime(0)
                    : Json.parseAnswer(head, Head.class).header().timeMillis();
            Identity operator = identity(answers.get(2));
            List<Identity> keys =
                    answers.stream().skip(FIXED_CALLS).map(ChainProbe::identity).toList();
            return Json.parseAnswer(state, State.class)
                    .summary()
                    .<Found>map(summary -> new Found.Chain(summary.chainId(), time, operator, keys))
                    .orElseGet(() -> new Found.Failed(FailureKinds.MALFORMED));
        } catch (IllegalArgumentException e) {
            return new Found.Failed(FailureKinds.MALFORMED);
        }
    }
}
