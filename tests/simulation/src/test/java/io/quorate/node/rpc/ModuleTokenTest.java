package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Rejection;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** rpc-access.md, Tokens for modules: what such a token can do to the node, and which key signs for it. */
class ModuleTokenTest extends TokenFixture {
    @BeforeEach
    void register() {
        call(OPERATOR, "system.register", "['shop', ['shop-']]");
        create("shop", "['call:log']");
    }

    private static String append(String log) {
        return "['log', {'append':{'log':'alice/" + log + "','data':'64'}}]";
    }

    private String failure(String log) {
        return call("shop", "module.call", append(log)).at("/error/data/code").asString();
    }

    @Test
    void aTokenThatHoldsAllWaitingSlotsGivesWayToItsOwnRevocation() {
        assertGivesWayToItsRevocation("call:alice/busy:log", "module.call", ModuleTokenTest::append);
    }

    @Test
    void refusedCallsDoNotOpenTheCircuitBreaker() {
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        rpc.node.behave(transaction -> new FakeNode.Fate.Rejected(new Rejection("MALFORMED_OPERATION", "no")));
        for (int i = 0; i < 20; i++) {
            assertThat(failure("shop-a")).isEqualTo("MALFORMED_OPERATION");
        }
        rpc.node.behave(ledger);

        JsonNode vote = call(
                OPERATOR,
                "system.quorum.vote",
                "{'instanceId':'shop','decision':'shop-d','value':'y','totalInstances':1}");

        assertThat(vote.at("/result/voted").asBoolean()).as("%s", vote).isTrue();
    }

    @Test
    void aDelegateGoesOnWhenItsInstanceGainsAPrefixAndStopsWhenThatLosesOne() throws IOException {
        moveToAnotherNodeOfTheMember();
        call(OPERATOR, "system.register", "{'instanceId':'shop','delegate':true}");

        registerElsewhere("shop-", "more-");
        assertThat(call("shop", "module.call", append("shop-a")).has("result")).isTrue();

        registerElsewhere("more-");
        assertThat(call("shop", "module.call", append("shop-a")).toString()).contains("register shop --delegate");
    }

    /** Gives the instance a new key at its first node. */
    private void registerElsewhere(String... prefixes) {
        RpcHarness further = rpc;
        RpcConfig config = RpcHarness.defaults().withAccess(RpcHarness.requiring(secret(OPERATOR)));
        try (RpcHarness first = new RpcHarness(directory, config, further.node)) {
            rpc = first;
            String all = String.join("','", prefixes);
            call(OPERATOR, "system.register", "{'instanceId':'shop','newKey':true,'prefixes':['" + all + "']}");
        } finally {
            rpc = further;
        }
    }

    @Test
    void theChainHoldsTheCallsToThePrefixesAlsoAtAFurtherNode() throws IOException {
        assertThat(call("shop", "module.call", append("shop-a")).has("result")).isTrue();
        assertThat(failure("other")).isEqualTo("NOT_OWNER");

        moveToAnotherNodeOfTheMember();
        assertThat(call("shop", "module.call", append("shop-a")).toString()).contains("register shop --delegate");
        call(OPERATOR, "system.register", "{'instanceId':'shop','delegate':true}");

        assertThat(call("shop", "module.call", append("shop-a")).has("result")).isTrue();
        assertThat(failure("other")).isEqualTo("NOT_OWNER");
    }
}
