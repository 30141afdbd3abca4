package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.GoldenFiles;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The keys and values that state roots and receipts commit to. */
class StateEncodingTest {
    @Test
    void theEntriesOfModulesStayTheSame() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(Poll.rules(Poll.listed("a", "b", "c"), QuorumKind.PLURALITY, poll.secret(100, 200)));
        poll.commit("a=soup b=stew c=soup");
        poll.then(100).reveal("a=soup b=stew");
        Electorate groups = new Electorate.Grouped(List.of(Poll.ids("a"), Poll.ids("b")), 1, 1);
        poll.chain.succeed(
                BuiltInTestChain.keyOf("anna/a"),
                QuorumCalls.open("anna/grouped", Poll.rules(groups, QuorumKind.GROUPS)),
                QuorumCalls.vote("anna/a", "anna/grouped", "yes", Optional.empty()),
                KvCalls.put("anna/key", Bytes.ofText("value")));

        GoldenFiles.check(getClass(), "module-state.txt", GoldenFiles.lines(poll.chain.entries()));
        assertThat(Decision.fromBytes(poll.chain.entries().get(DecisionQueries.decisionKey("anna/grouped")))
                        .result(poll.chain.time()))
                .contains("yes");
    }
}
