package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** rpc-access.md, Tokens for logs. */
class AppendScopeTest extends TokenFixture {
    private int batches;

    @Test
    void onlyTheNamedLogsAreWrittenWhateverTheInstanceMayDoAndAlsoAfterARestart() {
        create("shop", "['append:orders','append:bob/sales','append:@shared']");
        stop();
        start();
        String key = call(OPERATOR, "system.register", "['shop', ['']]")
                .at("/result/publicKey")
                .asString();
        int before = rpc.node.submitted().size();

        for (String name : List.of("orders-eu", "order", "Orders", "@orders", "bob/orders", "sales", "@shared2")) {
            assertThat(appendErrors(name)).as(name).containsOnly(DENIED);
        }
        for (String method : List.of("kv.put", "kv.delete")) {
            assertThat(error(method, "['orders','x']")).isEqualTo(DENIED);
        }
        assertThat(rpc.node.submitted()).hasSize(before);

        List.of("orders", "alice/orders", "bob/sales", "@shared").forEach(this::appendErrors);
        assertThat(rpc.node.submitted().stream()
                        .skip(before)
                        .map(sent -> sent.sender().toHex()))
                .hasSize(8)
                .containsOnly(key);
    }

    private List<Integer> appendErrors(String log) {
        batches++;
        return List.of(
                error("log.append", "['" + log + "','x']"),
                error("log.appendBatch", "['" + log + "',[{'id':'" + batches + "','data':'x'}]]"));
    }

    private int error(String method, String params) {
        return call("shop", method, params).at("/error/code").asInt();
    }

    @Test
    void scopesThatWouldAllowMoreOrLessThanTheySayAreRefused() {
        assertThat(refusal("'append:orders','write:shop'")).contains("give only one of the two");
        assertThat(refusal("'append:orders','append:till:sales'")).contains("only one instance");
        for (String scope : List.of("append:", "append:orders*", "append:@bob/orders")) {
            assertThat(refusal("'" + scope + "'")).as(scope).contains("is not a scope");
        }
    }

    private String refusal(String scopes) {
        return create("shop", "[" + scopes + "]").at("/error/message").asString();
    }
}
