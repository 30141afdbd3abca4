package io.quorate.simulator.byzantine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A Byzantine validator that proposes provably invalid blocks commits only that offence, and no equivocation. */
class InvalidBlockProposerTest {
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {1}));
    private static final Round ROUND = Round.of(1, 1);

    private final Signer signer = new SimulatedScheme(1).signer(new byte[32]);
    private final ValidatorSet set = ValidatorSet.of(List.of(new Validator(signer.publicKey(), new VotingPower(1), 1)));
    private final AdversaryContext byzantine = new AdversaryContext(
            0,
            CHAIN,
            set,
            epoch -> Optional.of(set),
            signer,
            signer,
            SeededRandom.of(1, "byzantine"),
            (to, message, afterMicros) -> {},
            () -> new BlockTime(1));
    private final Block block = Block.of(
            new BlockHeader(
                    BlockHeader.VERSION,
                    CHAIN,
                    new Epoch(1),
                    new Height(1),
                    new BlockId(Sha256.hash(new byte[] {2})),
                    new ValidatorIndex(0),
                    new BlockTime(1),
                    0,
                    0,
                    Block.bodySize(List.of()),
                    MerkleTree.root(List.of()),
                    Hash.ZERO,
                    Hash.ZERO,
                    set.hash(),
                    set.hash()),
            List.of());

    private Vote notarize(Round round) {
        return byzantine.sign(VoteSubject.notarize(round, View.ZERO, block.id()));
    }

    private List<Message> sentInstead(Adversary adversary, Message message) {
        List<Message> sentInstead = new ArrayList<>();
        adversary.onSend(1, message, sentInstead::add);
        return sentInstead;
    }

    /**
     * The replica proposed a block before any peer was connected, and now sends its vote to a peer that connected
     * later.
     */
    @ParameterizedTest
    @EnumSource(names = {"OVER_LIMIT", "BAD_TRANSACTION"})
    void theVoteForAnUnsentProposalIsSuppressed(BehaviorKind kind) {
        Adversary adversary = Adversaries.of(kind, byzantine);
        Message.ProposalMessage proposal =
                new Message.ProposalMessage(new BlockProposal(block, notarize(ROUND)), Optional.empty());
        byzantine.recordSent(proposal);

        assertThat(sentInstead(adversary, new Message.VoteMessage(notarize(ROUND))))
                .isEmpty();

        assertThat(sentInstead(adversary, proposal))
                .singleElement()
                .isInstanceOfSatisfying(
                        Message.ProposalMessage.class,
                        sent -> assertThat(sent.proposal().block().id()).isNotEqualTo(block.id()));
    }

    /** The replica itself is honest. It receives the other block, and finds that its own key signed both. */
    @ParameterizedTest
    @EnumSource(names = {"OVER_LIMIT", "BAD_TRANSACTION"})
    void evidenceAgainstItselfIsSuppressed(BehaviorKind kind) {
        Vote other = byzantine.sign(VoteSubject.notarize(ROUND, View.ZERO, new BlockId(Sha256.hash(new byte[] {3}))));
        Evidence evidence = Evidence.of(notarize(ROUND), other).orElseThrow();

        assertThat(sentInstead(Adversaries.of(kind, byzantine), new Message.EvidenceMessage(evidence)))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"OVER_LIMIT", "BAD_TRANSACTION"})
    void votesInOtherRoundsAreSent(BehaviorKind kind) {
        byzantine.recordSent(new Message.ProposalMessage(new BlockProposal(block, notarize(ROUND)), Optional.empty()));
        Message vote = new Message.VoteMessage(notarize(Round.of(1, 2)));

        assertThat(sentInstead(Adversaries.of(kind, byzantine), vote)).containsExactly(vote);
    }
}
