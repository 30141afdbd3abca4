package io.quorate.simulator.byzantine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.plan.Field;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.plan.Value;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.SeededRandom;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the rules of a plan do (attack-plans.md, Rules). The attacker is validator 1 of four, and leads the current view. */
class MovesTest {
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {1}));
    private static final Round ROUND = Round.of(1, 5);
    private static final SimulatedScheme SCHEME = new SimulatedScheme(1);
    private static final List<Signer> SIGNERS =
            IntStream.range(0, 4).mapToObj(node -> SCHEME.named("node " + node)).toList();
    private static final ValidatorSet SET = ValidatorSet.of(SIGNERS.stream()
            .map(signer -> new Validator(signer.publicKey(), new VotingPower(1), 1))
            .toList());

    private record Sent(int to, Message message, long afterMicros) {}

    private final List<Sent> sent = new ArrayList<>();
    private final List<Integer> reconnected = new ArrayList<>();
    private final AdversaryContext self = new AdversaryContext(
            1,
            CHAIN,
            SET,
            epoch -> Optional.of(SET),
            SIGNERS.get(1),
            SIGNERS.get(1),
            SeededRandom.of(1, "attacker"),
            (to, message, afterMicros) -> sent.add(new Sent(to, message, afterMicros)),
            new Node());

    private final Message.ProposalMessage grandparent = proposal(3, new BlockId(Sha256.hash(new byte[] {2})));
    private final Message.ProposalMessage parent =
            proposal(4, grandparent.proposal().block().id());
    private final Message.ProposalMessage own =
            proposal(5, parent.proposal().block().id());

    private final class Node implements AdversaryContext.OwnNode {
        @Override
        public BlockTime now() {
            return new BlockTime(1_000);
        }

        @Override
        public Optional<Round> round() {
            return Optional.of(ROUND);
        }

        @Override
        public OptionalInt leader(Round round) {
            return OptionalInt.of((int) (round.view().number() % 4));
        }

        @Override
        public Optional<Execution> execute(BlockHeader header, List<Transaction> body) {
            return Optional.of(new Execution(Hash.ZERO, StateChanges.NONE, List.of(), List.of(), SET, 0));
        }

        @Override
        public void reconnect(int to) {
            reconnected.add(to);
        }
    }

    private Message.ProposalMessage proposal(int view, BlockId on) {
        List<Transaction> body = List.of(self.shortTransaction(self.expiry()), self.shortTransaction(self.expiry()));
        ValidatorIndex leader = new ValidatorIndex(view % 4);
        Block block = Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        CHAIN,
                        new Epoch(1),
                        new Height(view),
                        on,
                        leader,
                        new BlockTime(view),
                        body.size(),
                        Block.operationCount(body),
                        Block.bodySize(body),
                        Block.transactionsRoot(body),
                        Hash.ZERO,
                        Hash.ZERO,
                        SET.hash(),
                        SET.hash()),
                body);
        VoteSubject subject = VoteSubject.notarize(Round.of(1, view), new View(view - 1), block.id());
        Vote vote = new Vote(subject, leader, SIGNERS.get(leader.number()).sign(SigningBytes.of(CHAIN, subject)));
        return new Message.ProposalMessage(new BlockProposal(block, vote), Optional.empty());
    }

    /** Shows an attacker with these rules two views, lets its replica propose to all, and lets a tick pass. Returns what it has sent. */
    private List<Sent> play(String rules) {
        Adversary attacker = Adversaries.of(Plan.parse(rules).rules(), self);
        Vote vote = parent.proposal().vote();
        attacker.onReceive(3, grandparent);
        attacker.onReceive(0, parent);
        attacker.onReceive(0, new Message.VoteMessage(vote));
        attacker.onReceive(
                0, new Message.TransactionsMessage(parent.proposal().block().transactions()));
        attacker.onReceive(
                0,
                new Message.CertificateMessage(new Certificate(
                        vote.subject(), Signers.none(4).with(vote.validator()), List.of(vote.signature()))));
        Status status = new Status(
                ROUND,
                new Height(3),
                Round.of(1, 3),
                Signers.none(4),
                List.of(new Status.VoteHoldings(vote.subject(), Signers.none(4).with(vote.validator()))));
        attacker.onSend(0, new Message.StatusMessage(status), dropped -> {});
        sent.clear();
        for (int to : List.of(0, 2, 3)) {
            attacker.onSend(to, own, message -> sent.add(new Sent(to, message, 0)));
        }
        attacker.onTick();
        return List.copyOf(sent);
    }

    private Message unasked(MessageKind kind, String changes) {
        List<Sent> all = play("withhold message; send own " + word(kind) + changes + " to successor on tick");
        assertThat(all).as("messages of the kind %s", kind).hasSize(1);
        return all.get(0).message();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @ParameterizedTest
    @EnumSource(MessageKind.class)
    void everyKindOfMessageCanBeSentUnaskedWithheldDelayedAndRepeated(MessageKind kind) {
        Message message = unasked(kind, "");
        assertThat(WireCodec.decode(WireCodec.encode(message)).kind()).isEqualTo(kind);

        sent.clear();
        String rules =
                "withhold KIND to leader; withhold KIND to half; delay KIND after 5ms; repeat KIND 2 times to half after 7ms";
        Adversary attacker =
                Adversaries.of(Plan.parse(rules.replace("KIND", word(kind))).rules(), self);
        attacker.onSend(2, message, passed -> sent.add(new Sent(2, passed, 0)));
        attacker.onSend(3, message, passed -> sent.add(new Sent(3, passed, 0)));

        assertThat(sent)
                .containsExactly(new Sent(2, message, 7_000), new Sent(2, message, 7_000), new Sent(3, message, 5_000));
    }

    @ParameterizedTest
    @EnumSource(MessageKind.class)
    void everyFieldOfEveryKindHasAMoveThatChangesIt(MessageKind kind) {
        Message plain = unasked(kind, "");
        assertThat(Field.of(kind).stream().map(field -> field.path().get(0)).distinct())
                .containsExactlyElementsOf(Stream.of(plain.getClass().getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList());

        for (Field field : Field.of(kind)) {
            Observations seen = new Observations(self);
            List.of(grandparent, parent, unasked(MessageKind.CERTIFICATE, ""))
                    .forEach(message -> seen.add(message, false));
            Forgery forgery = new Forgery(self, seen);
            assertThat(field.values().stream()
                            .filter(value -> value != Value.OVERSIZED)
                            .flatMap(value -> forgery.apply(plain, new Rule.Change(field, value)).stream())
                            .anyMatch(changed -> !changed.equals(plain) && isDecoded(changed)))
                    .as("some move changes the field %s, and the message can still be decoded", field.name())
                    .isTrue();
        }
    }

    private static boolean isDecoded(Message message) {
        try {
            return WireCodec.decode(WireCodec.encode(message)).equals(message);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Test
    void aChangedProposalIsSignedAgainAndAllReceiversGetTheSame() {
        List<Sent> all = play("change own proposal with body medium and time next");

        assertThat(all).extracting(Sent::to).containsExactly(0, 2, 3);
        assertThat(all.stream().map(Sent::message).distinct()).singleElement().satisfies(message -> {
            BlockProposal changed = ((Message.ProposalMessage) message).proposal();
            assertThat(changed.block().header().time()).isEqualTo(new BlockTime(6));
            assertThat(changed.block().transactions()).hasSize(1);
            assertThat(changed.block().bodyMatchesHeader()).isTrue();
            assertThat(SCHEME.verify(
                            SIGNERS.get(1).publicKey(),
                            SigningBytes.of(CHAIN, changed.vote().subject()),
                            changed.vote().signature()))
                    .isTrue();
        });
    }

    @Test
    void anotherLeadersProposalKeepsItsVoteIfOnlyTheBodyIsChanged() {
        assertThat(play("withhold message; send foreign proposal with transactions doubled to successor on tick"))
                .singleElement()
                .satisfies(one -> {
                    BlockProposal changed = ((Message.ProposalMessage) one.message()).proposal();
                    assertThat(changed.vote()).isEqualTo(parent.proposal().vote());
                    assertThat(changed.block().bodyMatchesHeader()).isFalse();
                });
    }

    @ParameterizedTest
    @CsvSource({
        "all,               0 2 3",
        "successor,         2",
        "all-but successor, 0 3",
        "next-leader,       2",
        "second-leader,     3",
        "second-successor,  3",
        "half,              0 2",
        "quorum,            0 2",
        "nearly-a-quorum,   0"
    })
    void receiversAreNamedByTheirRoles(String role, String nodes) {
        assertThat(play("withhold message; send vote-request to " + role + " on tick"))
                .extracting(one -> Integer.toString(one.to()))
                .containsExactly(nodes.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"own-views, 0", "other-views, 3", "views-before-own, 3", "views-after-own, 3"})
    void aRuleAppliesOnlyInItsViews(String views, int proposals) {
        assertThat(play("withhold proposal in " + views)).hasSize(proposals);
    }

    @Test
    void aFloodEndsAtItsRate() {
        assertThat(
                        play(
                                "withhold message; send own transactions 100 times with transactions long to successor on tick"))
                .hasSizeBetween(10, 15);
    }

    @Test
    void itCanReconnectToTheSenderOfAMessage() {
        play("reconnect to sender on receiving proposal");

        assertThat(reconnected).containsExactly(3, 0);
    }
}
