package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Int64Value;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** reading.md, Over RPC. */
class HistoryMethodsTest extends HistoryFixture {
    @Test
    void aTransactionHasItsMemberCallsResultsAndSignedBytes() {
        Transaction transaction = execute(put(1), KvCalls.delete("alice/k"));
        JsonNode found = inspect(transaction);

        assertThat(found.get("member").asString()).isEqualTo("alice");
        assertThat(found.findValuesAsString("name")).containsExactly("kv.put", "kv.delete");
        assertThat(found.at("/calls/0/call/put/value").asString()).isEqualTo("00");
        assertThat(found.at("/calls/0/result/created").asString()).isEqualTo("alice/k");
        assertThat(HexFormat.of().parseHex(found.get("signedBytes").asString())).isEqualTo(transaction.bytes());
    }

    @Test
    void aFailedTransactionShowsItsCallsAndThoseThatFitNoSchemaInHex() {
        JsonNode found =
                inspect(execute(put(1), Operation.of("kv", Int64Value.of(5)), Operation.of("none", Int64Value.of(6))));

        assertThat(found.at("/failure/operation").asInt()).isEqualTo(1);
        assertThat(found.at("/failure/code").asString()).isEqualTo("MALFORMED_OPERATION");
        assertThat(found.findValuesAsString("name")).containsExactly("kv.put", "kv", "(unknown)");
        assertThat(found.at("/calls/1/call").asString()).isEqualTo("0805");
        assertThat(found.findValues("result")).isEmpty();
    }

    @Test
    void resultsWhoseJsonIsFarLongerThanTheirBytesShareOneLimit() {
        Operation[] calls = new Operation[100];
        Arrays.fill(calls, Operation.of("slashing", StakingProto.SubmitEvidence.getDefaultInstance()));
        byte[] result = Result.of(
                        "slashing",
                        StakingProto.Slashed.newBuilder()
                                .addAllSlashes(Collections.nCopies(1_000, StakingProto.Slash.getDefaultInstance()))
                                .build())
                .encode();
        Transaction transaction = signed(DevelopmentKeys.ALICE, calls);
        rpc.node.seal(
                List.of(transaction),
                List.of(new TransactionResult.Ok(transaction.id(), Collections.nCopies(100, result))));
        JsonNode found = inspect(transaction);

        assertThat(found.at("/calls/0/result/slashes")).hasSize(1_000);
        assertThat(found.at("/calls/99/result").isString()).isTrue();
        assertThat(found.toString().length()).isLessThan(2 << 20);
    }

    @Test
    void pagesOfEverySizeListEachTransactionOnceInEitherOrder() {
        List<String> ids = new ArrayList<>();
        for (int count : new int[] {3, 0, 1, 4}) {
            ids.addAll(seal(Stream.generate(() -> signed(DevelopmentKeys.ALICE, put(1)))
                    .limit(count)
                    .toList()));
        }
        List<String> reversed = new ArrayList<>(ids);
        Collections.reverse(reversed);

        for (int limit = 1; limit <= 9; limit++) {
            assertThat(allPages("'limit':" + limit)).isEqualTo(ids);
            assertThat(allPages("'newestFirst':true,'limit':" + limit)).isEqualTo(reversed);
        }
        assertThat(allPages("'fromHeight':2,'toHeight':3")).containsExactly(ids.get(3));
        assertThat(allPages("'fromHeight':99")).isEmpty();
    }

    @Test
    void finalAndPendingTransactionsAreFilteredByMemberAndModule() {
        rpc.node.pending = List.of(
                signed(DevelopmentKeys.ALICE, put(1)),
                signed(DevelopmentKeys.BOB, StakingCalls.leave(), put(1)),
                signed(DevelopmentKeys.BOB));
        List<String> ids = seal(rpc.node.pending);

        for (String method : List.of("tx.list", "tx.pending")) {
            assertThat(rpc.result(method, "{'member':'bob'}").findValuesAsString("id"))
                    .isEqualTo(ids.subList(1, 3));
            assertThat(rpc.result(method, "{'module':'kv'}").findValuesAsString("id"))
                    .isEqualTo(ids.subList(0, 2));
            assertThat(rpc.result(method, "{'module':'kv','member':'bob'}").findValuesAsString("id"))
                    .containsExactly(ids.get(1));
            assertThat(rpc.error(method, "{'member':'bobby'}").toString()).contains("has no member");
        }
    }

    @Test
    void oneCallReadsALimitedNumberOfBlocksAndBytes() {
        for (int i = 0; i < 1_500; i++) {
            seal(List.of());
        }
        List<Transaction> large = Collections.nCopies(70, signed(DevelopmentKeys.ALICE, put(32_000)));
        for (int i = 0; i < 3; i++) {
            seal(large);
        }
        AtomicInteger reads = new AtomicInteger();
        rpc.node.onRead(reads::incrementAndGet);

        assertThat(rpc.result("tx.list", "{}").get("next").asString()).isEqualTo("1000:0");
        assertThat(reads.getAndSet(0)).isEqualTo(1_000);
        assertThat(rpc.result("tx.list", "{'newestFirst':true,'member':'bob'}").has("next"))
                .isTrue();
        assertThat(reads).hasValue(2);
        assertThat(rpc.result("chain.blocks", "[]").findValuesAsString("height"))
                .containsExactly("1503", "1502");
    }

    @Test
    void blocksArePagedDownToTheOldestThatIsKept() {
        IntStream.rangeClosed(1, 5).forEach(size -> execute(put(size)));
        rpc.node.prune(2);

        JsonNode newest = rpc.result("chain.blocks", "{'limit':2,'toHeight':99}");
        assertThat(newest.findValuesAsString("height")).containsExactly("5", "4");
        JsonNode oldest = rpc.result("chain.blocks", "{'limit':2,'toHeight':" + newest.get("next") + "}");
        assertThat(oldest.findValuesAsString("height")).containsExactly("3", "2");
        assertThat(oldest.has("next")).isFalse();
    }

    @Test
    void prunedBlocksAreNeverTakenForEmptyOnes() {
        execute(put(1));
        execute(put(2));
        Transaction kept = execute(put(3));
        rpc.node.prune(3);

        assertThat(allPages("'newestFirst':true")).containsExactly(kept.id().toString());
        assertThat(rpc.result("chain.blocks", "[]").findValuesAsString("height"))
                .containsExactly("3");
        for (String range : List.of(
                "{'fromHeight':0}", "{'toHeight':2}", "{'cursor':'2:0'}", "{'cursor':'2:0','newestFirst':true}")) {
            assertThat(rpc.error("tx.list", range).toString()).contains("was pruned", "from height 3");
        }
        assertThat(rpc.error("chain.proof", "[2]").toString()).contains("block 2 was pruned");
        assertThat(rpc.error("chain.proof", "[0]").toString()).contains("block 1 was pruned");
    }
}
