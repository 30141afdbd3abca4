package io.quorate.protocol.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.Samples;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.memory.MemorySigningJournal;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** consensus.md, Signers. The key signs differently each time, as Falcon does. */
class SigningServiceTest {
    private static final SigningService.Client NODE = new SigningService.Client(new PeerId("node"), 1);
    private static final SigningService.Client SPARE = new SigningService.Client(new PeerId("spare"), 2);

    private final Samples samples = new Samples(1);
    private final BlockProposal proposal = samples.proposal();
    private final ChainId chain = proposal.block().header().chain();
    private final Signer key = Signer.of(PublicKey.of(samples.bytes(32)), message -> samples.signature());
    private final MemorySigningJournal journal = new MemorySigningJournal(new MemoryDisk(), 1_500);
    private KeyHistory history;
    private SigningService service;

    @BeforeEach
    void begin() {
        KeyHistory.begin(journal, Round.GENESIS);
        restart();
    }

    private void restart() {
        journal.crash(0);
        history = KeyHistory.recover(journal).orElseThrow();
        service = new SigningService(chain, List.of(new SigningService.GuardedKey(key, history)));
        service.reply(NODE, open(NodeStanding.FINALIZING));
    }

    private SigningRequest request(VoteSubject subject) {
        return new SigningRequest.OfVote(key.publicKey(), subject, Optional.empty());
    }

    private VoteSubject fresh(VoteKind kind, long epoch, long view) {
        return kind == VoteKind.NULLIFY
                ? VoteSubject.nullify(Round.of(epoch, view))
                : new VoteSubject(kind, Round.of(epoch, view), View.ZERO, samples.blockId());
    }

    private String ask(VoteKind kind, long epoch, long view) {
        return outcome(NODE, request(fresh(kind, epoch, view)));
    }

    private String outcome(SigningService.Client client, SignerCall call) {
        return service.reply(client, call) instanceof SignerReply.NotSigned refused
                ? refused.cause().name()
                : "OK";
    }

    @ParameterizedTest
    @CsvSource({"NOTARIZE,NOTARIZE", "FINALIZE,FINALIZE", "NULLIFY,FINALIZE", "FINALIZE,NULLIFY", "NULLIFY,NOTARIZE"})
    void afterAPowerLossAVoteIsRepeatedAlikeAndNotContradicted(VoteKind first, VoteKind second) {
        SigningRequest request = request(fresh(first, 1, 1));
        SignerReply signed = service.reply(NODE, request);
        restart();
        assertThat(ask(second, 1, 1)).isEqualTo("CONFLICT");
        assertThat(service.reply(NODE, request))
                .isInstanceOf(SignerReply.Signed.class)
                .isEqualTo(signed);
    }

    @Test
    void aSpareIsServedOnlyAfterTheFirstNodeAndGetsItsVotes() {
        ask(VoteKind.NULLIFY, 1, 1);
        service.disconnected(SPARE);
        assertThat(outcome(SPARE, open(NodeStanding.FINALIZING))).isEqualTo("BUSY");
        service.disconnected(NODE);
        SignerReply.Opened opened = (SignerReply.Opened) service.reply(SPARE, open(NodeStanding.FINALIZING));
        assertThat(opened.keys().get(0).votes())
                .extracting(Vote::subject)
                .containsExactly(VoteSubject.nullify(Round.of(1, 1)));
        assertThat(ask(VoteKind.NULLIFY, 1, 2)).isEqualTo("INVALID_REQUEST");
    }

    private SignerCall open(NodeStanding standing) {
        return new SignerCall.Open(chain, standing);
    }

    /** Lets the served node ping and the spare ask in turn. Returns whether the spare has taken over. */
    private boolean compete(NodeStanding served, NodeStanding spare, int pings) {
        for (int i = 0; i < pings; i++) {
            service.reply(NODE, new SignerCall.Ping(served));
            if (outcome(SPARE, open(spare)).equals("OK")) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aSpareTakesOverFromAWorseNodeAndCannotContradictIt() {
        ask(VoteKind.NULLIFY, 1, 1);
        assertThat(compete(NodeStanding.UNABLE, NodeStanding.CONNECTED, SigningService.GRACE_PINGS))
                .isFalse();
        assertThat(compete(NodeStanding.UNABLE, NodeStanding.CONNECTED, 1)).isTrue();

        assertThat(ask(VoteKind.NULLIFY, 1, 2)).as("the replaced node").isEqualTo("INVALID_REQUEST");
        service.disconnected(NODE);
        assertThat(outcome(SPARE, request(fresh(VoteKind.FINALIZE, 1, 1)))).isEqualTo("CONFLICT");
        assertThat(outcome(NODE, open(NodeStanding.FINALIZING)))
                .as("the spare has the same grace")
                .isEqualTo("BUSY");
    }

    @ParameterizedTest
    @EnumSource
    void aSpareThatIsNoBetterNeverTakesOver(NodeStanding both) {
        assertThat(compete(both, both, 100)).isFalse();
        assertThat(compete(both, NodeStanding.UNABLE, 100)).isFalse();
    }

    /** When the whole chain halts and resumes, either node may notice it first. */
    @Test
    void shortAdvantagesOfASpareDoNotAddUp() {
        for (int halt = 0; halt < 10; halt++) {
            assertThat(compete(NodeStanding.CONNECTED, NodeStanding.FINALIZING, SigningService.GRACE_PINGS - 1))
                    .isFalse();
            NodeStanding both = halt % 2 == 0 ? NodeStanding.CONNECTED : NodeStanding.FINALIZING;
            assertThat(compete(both, both, 1)).isFalse();
        }
    }

    @Test
    void anotherChainKeyOrHeaderIsRefused() {
        VoteSubject subject = proposal.vote().subject();
        assertThat(outcome(SPARE, new SignerCall.Open(new ChainId(samples.hash()), NodeStanding.FINALIZING)))
                .isEqualTo("INVALID_REQUEST");
        assertThat(outcome(NODE, new SigningRequest.OfAnswer(samples.historyAnswer())))
                .isEqualTo("INVALID_REQUEST");
        assertThat(outcome(
                        NODE,
                        new SigningRequest.OfVote(
                                key.publicKey(),
                                subject,
                                Optional.of(samples.block().header()))))
                .isEqualTo("INVALID_REQUEST");
        assertThat(outcome(
                        NODE,
                        new SigningRequest.OfVote(
                                key.publicKey(),
                                subject,
                                Optional.of(proposal.block().header()))))
                .isEqualTo("OK");
    }

    @Test
    void theBoundLeavesTheWindowOfViewsOpen() {
        for (int view = 1; view <= 2_000; view++) {
            assertThat(ask(VoteKind.NOTARIZE, 1, view + ConsensusConfig.WINDOW)).isEqualTo("OK");
            assertThat(ask(VoteKind.FINALIZE, 1, view)).isEqualTo("OK");
            assertThat(journal.size()).isLessThan(1_500);
        }
        restart();
        assertThat(ask(VoteKind.NULLIFY, 1, 1)).isEqualTo("CLOSED_ROUND");
    }

    @Test
    void loweringTheFloorOpensOnlyEpochsWithoutVotes() {
        ask(VoteKind.FINALIZE, 5, 1);
        ask(VoteKind.FINALIZE, 7, 1);
        IntStream.rangeClosed(1, 300).forEach(view -> ask(VoteKind.FINALIZE, 900, view));
        ask(VoteKind.FINALIZE, 901, 1);
        assertThat(ask(VoteKind.NULLIFY, 6, 1)).isEqualTo("CLOSED_ROUND");

        assertThat(history.lowerFloor(new Epoch(5))).extracting(Epoch::number).containsExactly(5L, 7L, 900L, 901L);
        restart();

        assertThat(IntStream.of(5, 7, 900, 901).mapToObj(epoch -> ask(VoteKind.NULLIFY, epoch, 1)))
                .containsOnly("CLOSED_ROUND");
        assertThat(ask(VoteKind.NULLIFY, 6, 1)).isEqualTo("OK");
    }

    @Test
    void theFloorIsNotLoweredToEpochsThatAreForgotten() {
        IntStream.rangeClosed(1, 2 * KeyHistory.MAX_CLOSED_EPOCHS).forEach(epoch -> ask(VoteKind.FINALIZE, epoch, 1));
        restart();
        assertThat(journal.size()).isEqualTo(1 + KeyHistory.MAX_CLOSED_EPOCHS + SignerReply.MAX_VOTES);
        assertThatThrownBy(() -> history.lowerFloor(new Epoch(5))).hasMessageContaining("rotate to a new key");
    }

    @Test
    void theFloorIsNotLoweredIfThatOnlyClosesTheCurrentEpoch() {
        ask(VoteKind.FINALIZE, 5, 1);

        assertThatThrownBy(() -> history.lowerFloor(new Epoch(5))).hasMessageContaining("would only silence it");
    }

    @Test
    void aTokenThatSignsOnlyShortMessagesSignsALongHistoryAnswer() {
        Signer failing = Signer.of(key.publicKey(), message -> {
            if (message.length > 140) {
                throw new IllegalStateException("CKR_DATA_LEN_RANGE");
            }
            return samples.signature();
        });
        service = new SigningService(chain, List.of(new SigningService.GuardedKey(failing, history)));
        service.reply(NODE, open(NodeStanding.FINALIZING));
        HistoryQuery query = new HistoryQuery(key.publicKey(), new BlockTime(1), 1, Round.GENESIS);
        HistoryAnswer answer = new HistoryAnswer(query, key.publicKey(), Round.GENESIS, true, List.of(proposal.vote()));

        assertThat(outcome(NODE, new SigningRequest.OfAnswer(answer))).isEqualTo("OK");
    }

    @Test
    void noOrderOfRequestsRestartsAndLoweringGivesAConflictingPair() {
        SplittableRandom random = new SplittableRandom(47);
        Map<Round, List<VoteSubject>> signed = new TreeMap<>();
        for (int i = 1; i <= 20_000; i++) {
            VoteSubject subject = fresh(
                    VoteKind.values()[random.nextInt(3)], 1 + random.nextInt(1 + i / 100), 1 + random.nextInt(30));
            if (outcome(NODE, request(subject)).equals("OK")) {
                List<VoteSubject> ofRound = signed.computeIfAbsent(subject.round(), round -> new ArrayList<>());
                assertThat(ofRound).noneMatch(subject::contradicts);
                ofRound.add(subject);
            }
            if (i % 4_000 == 0) {
                history.lowerFloor(new Epoch(1));
            }
            if (random.nextInt(300) == 0) {
                restart();
            }
        }
        assertThat(signed).hasSizeGreaterThan(1_000);
    }

    @Test
    void resumeForgetsOneRoundOnce() {
        ask(VoteKind.FINALIZE, 1, 1);
        assertThat(history.resume(Round.of(1, 1))).hasSize(1);
        restart();
        assertThat(ask(VoteKind.NULLIFY, 1, 1)).isEqualTo("OK");
        restart();
        assertThat(ask(VoteKind.FINALIZE, 1, 1)).isEqualTo("CONFLICT");
    }

    @Test
    void anEmptyJournalIsNoHistory() {
        assertThat(KeyHistory.recover(new MemorySigningJournal(new MemoryDisk(), 10)))
                .isEmpty();
    }
}
