package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** log.md, Append and Trim: the prefixes with which a node signs for a log of another member. */
class LogPrefixTest extends TokenFixture {
    @ParameterizedTest
    @CsvSource({"@bo, false", "@bob, false", "@bob/, true", "@bob/orders, true", "@, true"})
    void aPrefixForSharedLogsDoesNotReachThemAndCausesAWarning(String prefix, boolean signs) {
        JsonNode registered = call(OPERATOR, "system.register", "['shop', ['" + prefix + "']]");
        create("shop", "['write:shop']");
        int submitted = rpc.node.submitted().size();

        JsonNode single = call("shop", "log.append", "['bob/orders','x']");
        call("shop", "log.appendBatch", "['bob/orders',[{'id':'1','data':'x'}]]");

        assertThat(rpc.node.submitted()).hasSize(submitted + (signs ? 2 : 0));
        assertThat(registered.at("/result/warnings/0").asString().contains("the logs of the member bob"))
                .isEqualTo(!signs);
        assertThat(single.at("/error/message").asString().contains("--prefix @bob/orders"))
                .isEqualTo(!signs);
    }
}
