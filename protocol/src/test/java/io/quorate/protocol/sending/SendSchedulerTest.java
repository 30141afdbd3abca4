package io.quorate.protocol.sending;

import static io.quorate.protocol.port.TrafficClass.ANSWERS;
import static io.quorate.protocol.port.TrafficClass.CATCH_UP;
import static io.quorate.protocol.port.TrafficClass.GOSSIP;
import static io.quorate.protocol.port.TrafficClass.PROPOSALS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Sending. */
class SendSchedulerTest {
    private static final PublicKey KEY = PublicKey.of(new byte[32]);
    private static final Transaction LONG = Samples.unsigned(KEY, 0, 64_000);
    private static final Message VOTE = new Message.VoteRequest(Round.GENESIS);
    private static final int MIB = 16;
    private static final long SECOND = 1_000_000_000;

    private final Samples samples = new Samples(1);
    private long nanos;
    private LimitTree limits = limits(OptionalInt.empty());
    private SendScheduler<Message> scheduler = scheduler();

    private LimitTree limits(OptionalInt uplink) {
        return new LimitTree(WorkClocks.of(() -> nanos), new NodeSize(2, 1, uplink));
    }

    private SendScheduler<Message> scheduler() {
        return new SendScheduler<>(limits, new MessageEncoding<>() {
            @Override
            public Message encode(Message message) {
                return message;
            }

            @Override
            public int length(Message message) {
                return (int) MessageSize.of(message);
            }
        });
    }

    private void stateUplink(int megabits) {
        limits = limits(OptionalInt.of(megabits));
        scheduler = scheduler();
    }

    private final class Peer implements SendScheduler.Socket {
        private final ResourceScope scope;
        private final SendScheduler<Message>.Outlet outlet;
        private final List<Message> received = new ArrayList<>();
        private final Map<TrafficClass, Long> bytes = new EnumMap<>(TrafficClass.class);
        private boolean isWoken;
        private boolean isAborted;

        Peer(ResourceScope owner) {
            this.scope = owner.connection(samples.hash().toHex());
            this.outlet = scheduler.open(this);
        }

        @Override
        public ResourceScope scope() {
            return scope;
        }

        @Override
        public void wake() {
            isWoken = true;
        }

        @Override
        public void abort() {
            isAborted = true;
        }

        /** Takes one frame, if there is one now. */
        boolean read() {
            if (!(outlet.next() instanceof SendStep.Write<Message> write)) {
                return false;
            }
            bytes.merge(TrafficClass.of(write.message()), (long) write.length(), Long::sum);
            if (write.isLast()) {
                received.add(write.message());
            }
            return true;
        }

        Peer readAll() {
            while (read()) {}
            return this;
        }

        long bytes(TrafficClass traffic) {
            return bytes.getOrDefault(traffic, 0L);
        }

        long bytes() {
            return bytes.values().stream().mapToLong(Long::longValue).sum();
        }

        List<Transaction> transactions() {
            return received.stream()
                    .filter(Message.TransactionsMessage.class::isInstance)
                    .flatMap(message -> ((Message.TransactionsMessage) message).transactions().stream())
                    .toList();
        }

        /** Keeps a class supplied, as a producer that waits for room does. */
        void refill(TrafficClass traffic, int transactions) {
            if (outlet.hasRoom(traffic)) {
                outlet.add(message(traffic, transactions));
            }
        }
    }

    private Peer validator(String member) {
        return new Peer(ResourceScope.validatorOf(member));
    }

    private List<Peer> nodes(ResourceScope owner, int count) {
        return Stream.generate(() -> new Peer(owner)).limit(count).toList();
    }

    /** A message with a new block of so many transactions of 64 kB. */
    private Message message(TrafficClass traffic, int transactions) {
        Block block = Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        samples.chain(),
                        new Epoch(1),
                        new Height(1),
                        samples.blockId(),
                        new ValidatorIndex(0),
                        BlockTime.EPOCH,
                        transactions,
                        transactions,
                        0,
                        samples.hash(),
                        samples.hash(),
                        samples.hash(),
                        samples.hash(),
                        samples.hash()),
                Collections.nCopies(transactions, LONG));
        return traffic == PROPOSALS
                ? new Message.ProposalMessage(
                        new BlockProposal(
                                block, samples.vote(VoteSubject.notarize(Round.of(1, 1), View.ZERO, block.id()))),
                        Optional.empty())
                : new Message.BlockResponse(block, Optional.empty(), traffic == ANSWERS);
    }

    private static List<PendingTransaction> flood(String member, int count) {
        return Stream.generate(() -> new PendingTransaction(LONG, member))
                .limit(count)
                .toList();
    }

    private static PendingTransaction shortOne(String member, long salt) {
        return new PendingTransaction(Samples.unsigned(KEY, salt, 100), member);
    }

    // ---- compact proposals

    private Message.ProposalMessage proposalOf(List<PendingTransaction> body) {
        Block block = samples.block(
                new Height(1),
                samples.blockId(),
                body.stream().map(each -> each.transaction().orElseThrow()).toList());
        Round round = new Round(block.header().epoch(), new View(1));
        return new Message.ProposalMessage(
                new BlockProposal(block, samples.vote(VoteSubject.notarize(round, View.ZERO, block.id()))),
                Optional.empty());
    }

    private static List<PendingTransaction> distinct(int key, int count) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) key;
        return IntStream.range(0, count)
                .mapToObj(salt -> new PendingTransaction(Samples.unsigned(PublicKey.of(bytes), salt, 20_000), "acme"))
                .toList();
    }

    @Test
    void aPeerGetsALongProposalInCompactForm() {
        Message.ProposalMessage longOne = proposalOf(distinct(1, 1));
        Message.ProposalMessage shortOne = proposalOf(List.of(shortOne("acme", 1)));
        Message part = new Message.BlockTransactions(samples.blockId(), List.of());
        Peer bob = validator("bob");
        List.of(longOne, shortOne, part).forEach(bob.outlet::add);
        assertThat(bob.readAll().received)
                .containsExactlyInAnyOrder(Message.CompactProposal.of(longOne), shortOne, part);
    }

    @Test
    void theWaitingTransactionsOfAProposalGoJustBeforeIt() {
        Peer bob = validator("bob");
        List<PendingTransaction> backlog = distinct(1, 5);
        List<PendingTransaction> own = distinct(2, 4);
        bob.outlet.gossip(backlog);
        bob.outlet.gossip(own);
        bob.outlet.add(proposalOf(own.subList(1, 3)));

        while (bob.received.stream().noneMatch(Message.CompactProposal.class::isInstance)) {
            assertThat(bob.read()).isTrue();
        }
        assertThat(bob.transactions())
                .containsExactlyElementsOf(own.subList(1, 3).stream()
                        .map(each -> each.transaction().orElseThrow())
                        .toList());
        assertThat(bob.readAll().transactions()).hasSize(9).doesNotHaveDuplicates();
    }

    // ---- one connection

    @Test
    void aVoteWaitsForNoMessageThatHasBegun() {
        Peer bob = validator("bob");
        bob.outlet.add(message(PROPOSALS, MIB));
        bob.outlet.add(message(ANSWERS, MIB));
        bob.read();
        bob.read();

        bob.outlet.add(VOTE);
        bob.read();

        assertThat(bob.received).containsExactly(VOTE);
    }

    @Test
    void eachClassHasItsShareWhileAllOthersAreBusy() {
        Peer bob = validator("bob");
        bob.outlet.gossip(flood("mallory", 5_000));
        for (int frame = 0; frame < 10_000; frame++) {
            nanos += 10_000_000;
            Stream.of(PROPOSALS, ANSWERS, CATCH_UP).forEach(traffic -> bob.refill(traffic, MIB));
            bob.read();
        }

        assertThat(bob.bytes(PROPOSALS)).isCloseTo(bob.bytes() / 2, withinPercentage(10));
        assertThat(bob.bytes(ANSWERS)).isCloseTo(bob.bytes() / 3, withinPercentage(10));
        assertThat(bob.bytes(GOSSIP)).isCloseTo(bob.bytes() / 12, withinPercentage(10));
        assertThat(bob.bytes(CATCH_UP)).isCloseTo(bob.bytes() / 12, withinPercentage(10));
    }

    /** network.md, How long an answer waits. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anAnswerLeavesWithinSixBlocksWhateverElseWaits(long seed) {
        Random random = new Random(seed);
        Peer bob = validator("bob");
        bob.outlet.gossip(flood("mallory", 10_000));
        Runnable step = () -> {
            nanos += 10_000_000;
            Stream.of(PROPOSALS, CATCH_UP)
                    .forEach(traffic -> bob.refill(traffic, random.nextBoolean() ? MIB : 1 + random.nextInt(MIB)));
            bob.read();
        };
        for (int round = 0; round < 40; round++) {
            IntStream.range(0, random.nextInt(100)).forEach(frame -> step.run());
            long before = bob.bytes();
            bob.outlet.add(message(ANSWERS, MIB));
            while (!bob.outlet.hasRoom(ANSWERS)) {
                step.run();
            }
            assertThat(bob.bytes() - before)
                    .as("seed %d, round %d", seed, round)
                    .isLessThan(6L << 20);
        }
    }

    @Test
    void aClassUsesWhatTheOthersLeave() {
        Peer bob = validator("bob");
        IntStream.range(0, 20).forEach(block -> bob.outlet.add(message(CATCH_UP, MIB)));

        assertThat(bob.readAll().received).hasSize(20);
    }

    @Test
    void onlyTheOldestProposalsThatHaveNotBegunAreDropped() {
        Peer bob = validator("bob");
        List<Message> proposals =
                Stream.generate(() -> message(PROPOSALS, MIB)).limit(10).toList();
        bob.outlet.add(proposals.get(0));
        bob.read();
        proposals.subList(1, 10).forEach(bob.outlet::add);

        assertThat(bob.readAll().received)
                .containsExactly(proposals.get(0), proposals.get(7), proposals.get(8), proposals.get(9));
        assertThat(bob.outlet.dropped()).isEqualTo(6);
    }

    @Test
    void anAnswerIsOnItsWayWhileItWaitsAndForTheTimeOfItsTransit() {
        Peer bob = validator("bob");
        Message.BlockResponse answer = (Message.BlockResponse) message(ANSWERS, MIB);
        bob.outlet.add(answer);
        nanos += 10 * SECOND;
        assertThat(bob.outlet.isOnItsWay(answer.block().id(), Duration.ofSeconds(1)))
                .isTrue();

        bob.readAll();
        assertThat(bob.outlet.isOnItsWay(answer.block().id(), Duration.ofSeconds(1)))
                .isTrue();
        nanos += SECOND;
        assertThat(bob.outlet.isOnItsWay(answer.block().id(), Duration.ofSeconds(1)))
                .isFalse();
    }

    @Test
    void aReplacedConnectionHandsOverItsMessagesFromTheirBeginning() {
        Peer old = validator("bob");
        Peer fresh = validator("bob");
        Message answer = message(ANSWERS, 4 * MIB);
        old.outlet.add(answer);
        old.read();

        old.outlet.moveTo(fresh.outlet);

        assertThat(old.read()).isFalse();
        assertThat(fresh.readAll().bytes()).isEqualTo(MessageSize.of(answer));
        assertThat(limits.capacity(Resource.SEND_QUEUE).used()).isZero();
    }

    // ---- gossip

    @Test
    void aMembersTransactionsOvertakeTheFloodOfAnotherAndKeepTheirOrder() {
        Peer bob = validator("bob");
        bob.outlet.gossip(flood("mallory", 100));
        bob.read();
        List<PendingTransaction> honest = List.of(shortOne("acme", 1), shortOne("acme", 2), shortOne("acme", 3));
        bob.outlet.gossip(honest);

        IntStream.range(0, 4).forEach(frame -> bob.read());

        assertThat(bob.transactions())
                .containsSubsequence(honest.stream()
                        .flatMap(each -> each.transaction().stream())
                        .toList());
    }

    @Test
    void aTransactionWaitsOnceAndOnlyWhileItIsPending() {
        Peer bob = validator("bob");
        PendingTransaction settled = shortOne("acme", 1);
        PendingTransaction pending = shortOne("acme", 2);
        bob.outlet.gossip(List.of(settled, pending));
        bob.outlet.gossip(List.of(pending));

        settled.withdraw();

        assertThat(bob.readAll().transactions())
                .containsExactly(pending.transaction().orElseThrow());
        bob.outlet.gossip(List.of(settled));
        assertThat(bob.outlet.next()).isInstanceOf(SendStep.Idle.class);
    }

    @Test
    void gossipStaysBelowTheReceiversSharesAndCoalescesMeanwhile() {
        Peer bob = validator("bob");
        for (int sent = 0; sent < 4_000; sent++) {
            nanos += SECOND / 4_000;
            bob.outlet.gossip(List.of(shortOne("acme", sent)));
            bob.readAll();
        }
        nanos += SECOND;

        assertThat(bob.readAll().transactions()).hasSize(4_000);
        assertThat(bob.received).as("one second's messages and a burst").hasSizeLessThan(1_300);
    }

    @Test
    void theConnectionsOfOneReceiverShareTheRateOfGossip() {
        List<Peer> all = nodes(ResourceScope.nodesOf("mallory"), 20);
        all.forEach(peer -> peer.outlet.gossip(flood("acme", 500)));
        for (; nanos < 2 * SECOND; nanos += SECOND / 1_000) {
            all.forEach(Peer::readAll);
        }

        long memory = all.stream()
                .flatMap(peer -> peer.received.stream())
                .mapToLong(MessageFootprint::of)
                .sum();
        assertThat(memory)
                .as("two seconds, the burst, and one message for each")
                .isBetween(2 * 7_000_000L, 2 * 8_192_000L + (7 << 20));
    }

    // ---- several connections

    @Test
    void aMemberHasUnsentBytesInTwoSocketsHoweverManyItOpens() {
        List<Peer> all = nodes(ResourceScope.nodesOf("mallory"), 20);
        all.forEach(peer -> peer.outlet.add(message(CATCH_UP, MIB)));
        Peer bob = validator("bob");
        bob.outlet.add(VOTE);

        assertThat(all).filteredOn(Peer::read).containsExactly(all.get(0), all.get(1));
        assertThat(bob.read()).isTrue();

        assertThat(all.get(0).read()).as("its turn is over, and others wait").isFalse();
        assertThat(all.get(2).isWoken).isTrue();
        assertThat(all.get(2).read()).isTrue();
    }

    @Test
    void aMemberGainsNoTurnByClosingAConnection() {
        for (Peer peer : nodes(ResourceScope.nodesOf("mallory"), 2)) {
            peer.outlet.add(message(CATCH_UP, MIB));
            peer.read();
            peer.outlet.close();
        }
        Peer again = new Peer(ResourceScope.nodesOf("mallory"));
        again.outlet.add(VOTE);

        assertThat(again.outlet.next()).isEqualTo(new SendStep.Wait<Message>(SendTurns.MAX_TURN_NANOS));
        nanos += SendTurns.MAX_TURN_NANOS;
        assertThat(again.read()).isTrue();
    }

    @Test
    void publicPeersThatReadSlowlyDelayAnotherByOneTurnAtMost() {
        List<Peer> slow = nodes(ResourceScope.publicHost("slow", "host"), 24);
        Peer modest = new Peer(ResourceScope.publicHost("modest", "host"));
        slow.forEach(peer -> peer.outlet.add(message(CATCH_UP, MIB)));
        for (int turn = 0; turn < 20; turn++) {
            modest.outlet.add(VOTE);
            modest.readAll();
            slow.forEach(Peer::read);
            nanos += SendTurns.MAX_TURN_NANOS;

            assertThat(modest.readAll().received).hasSize(turn + 1);
            slow.forEach(Peer::read);
        }
    }

    @Test
    void membersThatDoNotReadLoseTheirConnectionsAndKeepNothingFromAnother() {
        List<Peer> deaf = new ArrayList<>(nodes(ResourceScope.nodesOf("mallory"), 32));
        deaf.addAll(nodes(ResourceScope.nodesOf("eve"), 32));
        deaf.forEach(peer -> Stream.of(ANSWERS, CATCH_UP).forEach(traffic -> peer.refill(traffic, MIB)));
        Peer bob = new Peer(ResourceScope.nodesOf("bob"));

        bob.outlet.add(message(ANSWERS, 8 * MIB));

        assertThat(limits.capacity(Resource.SEND_QUEUE).used()).isLessThanOrEqualTo(48 << 20);
        assertThat(deaf).anyMatch(peer -> peer.isAborted);
        assertThat(bob.readAll().received).hasSize(1);
        deaf.forEach(peer -> peer.outlet.close());
        assertThat(limits.capacity(Resource.SEND_QUEUE).used()).isZero();
    }

    @Test
    void aProposalForAHundredValidatorsCountsAgainstNoLimit() {
        Message proposal = message(PROPOSALS, 8 * MIB);
        IntStream.range(0, 100)
                .forEach(member -> validator("member " + member).outlet.add(proposal));

        assertThat(limits.capacity(Resource.SEND_QUEUE).used()).isZero();
    }

    // ---- the uplink

    /** Returns the megabits a second at which a greedy peer is served. */
    private long serveForTenSeconds(Peer greedy, Runnable eachMillisecond) {
        for (long end = nanos + 10 * SECOND; nanos < end; nanos += SECOND / 1_000) {
            greedy.refill(CATCH_UP, MIB);
            greedy.readAll();
            eachMillisecond.run();
        }
        return greedy.bytes() * 8 / 10_000_000;
    }

    @Test
    void aStatedUplinkHoldsAGreedyMemberToThreeQuartersAndDelaysNoModestOne() {
        stateUplink(40);
        Peer bob = validator("bob");

        long megabits = serveForTenSeconds(validator("mallory"), () -> {
            if (nanos % (SECOND / 10) == 0) {
                bob.outlet.gossip(List.of(shortOne("acme", nanos)));
                assertThat(bob.read()).isTrue();
                bob.readAll();
            }
        });

        assertThat(megabits).isBetween(28L, 30L);
    }

    @Test
    void anUplinkThatIsStatedFarTooLowStopsNothingAndDelaysNoProposal() {
        stateUplink(1);
        Peer bob = validator("bob");
        assertThat(serveForTenSeconds(bob, () -> {})).isGreaterThanOrEqualTo(2);

        Message proposal = message(PROPOSALS, MIB);
        bob.outlet.add(proposal);
        assertThat(bob.readAll().received).contains(proposal);
    }

    /** Each of these peers takes ten frames a second, and the others read at once. */
    private Optional<UplinkGauge.Congestion> congestionWithSlowPeers(int slow) {
        List<Peer> all = Stream.of("a", "b", "c").map(this::validator).toList();
        for (int second = 0; second < 10; second++) {
            for (Peer peer : all.subList(0, slow)) {
                peer.refill(PROPOSALS, 4 * MIB);
                peer.outlet.add(message(PROPOSALS, 5));
                IntStream.range(0, 10).forEach(frame -> peer.read());
            }
            nanos += SECOND;
            scheduler.sample();
        }
        return scheduler.gauge().congestion();
    }

    @Test
    void oneSlowPeerIsNoFullLink() {
        assertThat(scheduler.gauge().usage()).isEmpty();
        assertThat(congestionWithSlowPeers(1)).isEmpty();
        assertThat(scheduler.gauge().usage().orElseThrow().megabits()).isBetween(2.3, 2.7);
    }

    /** The sockets are full for 900 ms of each second, and happen to be empty whenever the sample is taken. */
    @Test
    void aLinkThatIsFullInBurstsIsReportedUntilItHasRecovered() {
        List<Peer> all = Stream.of("a", "b", "c").map(this::validator).toList();
        List<Boolean> reported = new ArrayList<>();
        for (int second = 0; second < 40; second++) {
            if (second < 10 || (second < 30 && second % 2 == 0)) {
                all.forEach(peer -> peer.outlet.add(message(PROPOSALS, 5)));
                all.forEach(Peer::read);
            }
            nanos += SECOND * 9 / 10;
            all.forEach(Peer::readAll);
            nanos += SECOND / 10;
            scheduler.sample();
            reported.add(scheduler.gauge().congestion().isPresent());
        }

        assertThat(reported.subList(6, 30)).containsOnly(true);
        assertThat(reported).endsWith(false);
    }

    @Test
    void aLinkIsFullWhileBytesWaitForMostMembers() {
        stateUplink(100);

        assertThat(congestionWithSlowPeers(3)).hasValueSatisfying(congestion -> {
            assertThat(congestion.megabits()).isBetween(7.0, 8.0);
            assertThat(congestion.isSlowerThanStated()).isTrue();
        });
    }
}
