package io.quorate.apps.decisions.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.rpc.HistoryFixture;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The methods that read transactions disclose no secret ballot early (reading.md, Over RPC). */
class RevealGateTest extends HistoryFixture {

    private static Operation reveal(String decision, int nonceBytes) {
        QuorumProto.Call.Builder call = ((QuorumProto.Call)
                        QuorumCalls.reveal("alice/a", decision, "crimson", Bytes.of(new byte[32]))
                                .call())
                .toBuilder();
        call.getRevealBuilder().setNonce(ByteString.copyFrom(new byte[nonceBytes]));
        return Operation.of("quorum", call.build());
    }

    private void assertUndisclosed(Transaction transaction) {
        String id = "'" + transaction.id() + "'";
        assertThat(List.of(
                                rpc.call("tx.inspect", "[" + id + ",true]"),
                                rpc.call("tx.get", "[" + id + "]"),
                                receipt(transaction),
                                rpc.call("tx.list", "{}"),
                                rpc.call("tx.pending", "{}"))
                        .toString())
                .doesNotContain("crimson", Bytes.ofText("crimson").toString());
    }

    @Test
    void aPendingRevealIsListedWithoutItsValueOrLength() {
        Transaction transaction = signed(DevelopmentKeys.ALICE, reveal("hidden", 32));
        rpc.node.pending = List.of(transaction);

        assertUndisclosed(transaction);
        assertThat(rpc.result("tx.pending", "{}").at("/transactions/0").propertyNames())
                .containsExactly("id", "member", "sender", "expiryMillis", "modules");
        assertThat(rpc.result("tx.get", "['" + transaction.id() + "']")
                        .get("status")
                        .asString())
                .isEqualTo("PENDING");
    }

    @Test
    void anEarlyRevealInABlockIsWithheldUntilTheCommitDeadline() {
        long deadline = System.currentTimeMillis() + 600_000;
        Transaction beforeOpening = execute(reveal("hidden", 32));
        assertUndisclosed(beforeOpening);
        rpc.result(
                "system.quorum.open",
                "{'decision':'hidden','ballot':'secret','totalInstances':2,'commitDeadlineMillis':" + deadline
                        + ",'revealDeadlineMillis':" + (deadline + 600_000) + "}");
        List<Transaction> early = List.of(
                beforeOpening, execute(KvCalls.delete("bob/k"), reveal("hidden", 32)), execute(reveal("hidden", 31)));

        early.forEach(this::assertUndisclosed);
        assertThat(early).allMatch(one -> inspect(one).get("withheld").asBoolean());
        assertThat(early)
                .map(one -> receipt(one).at("/error/data/code").asString())
                .containsOnly("WITHHELD");

        rpc.node.pass(Duration.ofMinutes(11));
        assertThat(early).allMatch(one -> inspect(one).toString().contains("crimson"));
        assertThat(early)
                .map(one -> receipt(one).toString())
                .allMatch(answer -> answer.contains(Bytes.ofText("crimson").toString()));
    }
}
