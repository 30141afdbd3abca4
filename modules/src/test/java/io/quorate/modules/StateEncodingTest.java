package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.store.TableKeys;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.values.KvOperation;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** The keys and values that state roots and receipts commit to. */
class StateEncodingTest {
    @Test
    void theEntriesOfModulesStayTheSame() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(Poll.rules(Poll.listed("a", "b", "c"), QuorumKind.PLURALITY, poll.secret(100, 200)));
        poll.commit("a=soup b=stew c=soup");
        poll.then(100).reveal("a=soup b=stew");
        Electorate groups = new Electorate.Grouped(List.of(List.of("a"), List.of("b")), 1, 1);
        poll.chain.succeed(
                LedgerTestChain.BEN,
                new QuorumOperation.OpenDecision("grouped", Poll.rules(groups, QuorumKind.GROUPS)),
                new QuorumOperation.CastVote("a", "grouped", "yes", Optional.empty()),
                new KvOperation.PutValue("key", Bytes.ofText("value"), Optional.empty()));

        GoldenFiles.check("module-state.txt", lines(poll.chain.entries()));
        assertThat(Decision.fromBytes(poll.chain.entries().get(LedgerQueries.decisionKey("grouped")))
                        .result(poll.chain.time()))
                .contains("yes");
    }

    @Test
    void theEntriesOfStakingAndSlashingStayTheSame() {
        StakingChain chain = StakingChain.of(StakingChain.allotting(100, "x"), 100, 100, 100, 100);
        chain.endEpoch();
        chain.succeed("x", StakingChain.join("x"));
        chain.approve(chain.propose(StakingChain.setStake("b", 5)), "a");
        chain.succeed("a", new SubmitEvidence(chain.equivocation("b", chain.epoch(), 3)));
        chain.succeed("a", new SubmitEvidence(chain.collusion(chain.epoch(), 4, "b", "c", "d")));

        GoldenFiles.check("staking-state.txt", lines(chain.entries()));
    }

    private static List<String> lines(SortedMap<StateKey, byte[]> state) {
        return state.entrySet().stream()
                .filter(entry -> entry.getKey().isProven())
                .map(entry ->
                        TableKeys.path(entry.getKey()).orElse(entry.getKey().toString()) + " "
                                + HexFormat.of().formatHex(entry.getValue()))
                .toList();
    }
}
