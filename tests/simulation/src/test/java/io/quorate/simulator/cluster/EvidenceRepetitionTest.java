package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Evidence reaches all honest nodes in few messages: consensus.md, Evidence. */
@Tag("simulation")
@Tag("full")
class EvidenceRepetitionTest {
    private static final int BYZANTINE = 3;

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void evidenceKnownToAllIsRarelyRepeated(int finders) {
        Cluster cluster = new Cluster(new Scenario(
                7,
                Collections.nCopies(7, 1L),
                List.of(new ByzantineValidator(BYZANTINE, List.of(BehaviorKind.SILENT))),
                Conditions.healthy(Delays.parse("1..5ms")),
                List.of(),
                ChainSettings.DEVELOPMENT,
                new ClientLoad(false, 0),
                0));
        cluster.startAll();
        int[] sent = {0};
        cluster.world.network().lose(message -> {
            sent[0] += message instanceof Message.EvidenceMessage ? 1 : 0;
            // Without proposals no block becomes final, so the evidence stays in the pools.
            return message instanceof Message.ProposalMessage;
        });
        cluster.runFor(Duration.ofSeconds(1));

        Evidence evidence = Evidence.of(
                        vote(cluster, VoteSubject.nullify(Round.of(1, 1))),
                        vote(cluster, VoteSubject.finalize(Round.of(1, 1), View.ZERO, new BlockId(Sha256.hash()))))
                .orElseThrow();
        cluster.world.honest().stream()
                .limit(finders)
                .forEach(node -> node.receive(cluster.node(BYZANTINE), new Message.EvidenceMessage(evidence)));
        cluster.runFor(Duration.ofSeconds(15));

        assertThat(cluster.evidenceHolders).containsExactly(0, 1, 2, 4, 5, 6);
        assertThat(sent[0]).isLessThanOrEqualTo(7 * 6 + 3 * 6);
    }

    private static Vote vote(Cluster cluster, VoteSubject subject) {
        byte[] bytes = SigningBytes.of(cluster.world.genesis().chain(), subject);
        return new Vote(
                subject,
                new ValidatorIndex(BYZANTINE),
                cluster.world.keys().of(BYZANTINE).first().sign(bytes));
    }
}
