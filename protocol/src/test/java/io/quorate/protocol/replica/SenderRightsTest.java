package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Application.Checks;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a replica does with the senders of transactions: consensus.md, Mempool. */
class SenderRightsTest {
    private static final Signer ACME = TestChain.signer(70);
    private static final Signer BOLT = TestChain.signer(71);
    private static final Signer OUTSIDER = TestChain.signer(72);

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int leader = chain.leader(1);
    private final int follower = (leader + 1) % 4;
    private final Map<PublicKey, String> members =
            new TreeMap<>(Map.of(ACME.publicKey(), "acme", BOLT.publicKey(), "bolt"));
    /** The members whose balance is used up, until when. */
    private final Map<String, BlockTime> usedUp = new TreeMap<>();

    private int salt;

    private class MembersOnly extends LogApplication {
        @Override
        public Optional<Rejection> checkSender(ReadableState state, Transaction transaction) {
            return members.containsKey(transaction.sender())
                    ? Optional.empty()
                    : Optional.of(new Rejection("UNKNOWN_SENDER", "no member's key"));
        }

        @Override
        public Optional<Rejection> checkInclusion(ReadableState parent, BlockTime time, Transaction transaction) {
            return checkSender(parent, transaction)
                    .or(() -> checkBudget(parent, time, transaction))
                    .or(() -> super.checkInclusion(parent, time, transaction));
        }

        @Override
        public Optional<Rejection> checkBudget(ReadableState state, BlockTime time, Transaction transaction) {
            return Optional.ofNullable(members.get(transaction.sender()))
                    .map(usedUp::get)
                    .filter(until -> until.isAfter(time))
                    .map(until -> new Rejection("BUDGET_EXHAUSTED", "used up"));
        }

        @Override
        public Optional<Share> share(ReadableState state, Transaction transaction) {
            return Optional.ofNullable(members.get(transaction.sender()))
                    .map(member ->
                            new Share(member, isEvidence(transaction) ? Share.Kind.GOVERNANCE : Share.Kind.GENERAL));
        }
    }

    private Solo replica(int self) {
        Solo solo = new Solo(chain, self);
        solo.application = new MembersOnly();
        return solo;
    }

    private Transaction.Draft draft(Signer sender) {
        return new Transaction.Draft(
                chain.genesis.chain(),
                sender.publicKey(),
                new Transaction.Salt(0, salt++),
                new BlockTime(60_000),
                List.of(new byte[1]));
    }

    private Transaction signedBy(Signer sender) {
        Transaction.Draft draft = draft(sender);
        return draft.signed(sender.sign(draft.signingBytes()));
    }

    private static Message gossip(Transaction... transactions) {
        return new Message.TransactionsMessage(List.of(transactions));
    }

    private static void nullifyFirstView(Solo solo) {
        solo.certify(
                Solo.nullifies(1),
                IntStream.range(0, 4).filter(i -> i != solo.self).toArray());
    }

    private static List<Transaction> proposed(Solo solo) {
        return solo.sent(Message.ProposalMessage.class)
                .get(0)
                .proposal()
                .block()
                .transactions();
    }

    @Test
    void anUnknownSenderCostsNoSignatureCheckNoPenaltyAndIsNotRelayed() {
        Solo solo = replica(follower).start();
        Transaction own = signedBy(ACME);
        Transaction forged = draft(OUTSIDER).signed(Signature.of(new byte[64]));

        solo.from(new PeerId("anybody"), gossip(signedBy(OUTSIDER), forged, own));

        assertThat(solo.transactionScheme.checks).isEqualTo(1);
        assertThat(solo.faults).isEmpty();
        assertThat(solo.sent(Message.TransactionsMessage.class))
                .flatExtracting(Message.TransactionsMessage::transactions)
                .containsOnly(own);
    }

    @Test
    void aForgeryInAMembersNameIsStillAFault() {
        Solo solo = replica(follower).start();

        solo.from(leader, gossip(draft(ACME).signed(Signature.of(new byte[64]))));

        assertThat(solo.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
    }

    @Test
    void aBlockWithAnUnknownSenderIsInvalidButNoEvidence() {
        Solo solo = replica(follower).start();
        Block block = TestChain.holding(chain.block(chain.root, 1, 1_000), List.of(signedBy(OUTSIDER)), 1);

        solo.propose(solo.name("bad", block), 1, 0);

        assertThat(solo.takeTrace()).contains("invalid bad");
        assertThat(solo.cast()).containsExactly(Solo.nullifies(1));
        assertThat(solo.replica().snapshot().evidence()).isEmpty();
        assertThat(solo.faults).isEmpty();
    }

    @Test
    void aKeyThatIsRevokedWhileItsTransactionIsPendingIsNotProposedAndThenDropped() {
        Solo solo = replica(chain.leader(2)).start();
        Transaction own = signedBy(BOLT);
        solo.from(leader, gossip(signedBy(ACME), own));

        members.remove(ACME.publicKey());
        nullifyFirstView(solo);

        assertThat(proposed(solo)).containsExactly(own);
        assertThat(solo.fire(Timer.Tick.class).replica().pending()).containsExactly(own);
    }

    @Test
    void theMempoolForgetsWhatItKnewOfASenderWhenABlockBecomesFinal() {
        Solo solo = new Solo(chain, follower);
        solo.application = new MembersOnly() {
            @Override
            public Checks checks(ReadableState state) {
                Map<PublicKey, String> known = new TreeMap<>(members);
                return new Checks() {
                    @Override
                    public Optional<Rejection> checkInclusion(BlockTime time, Transaction transaction) {
                        return known.containsKey(transaction.sender())
                                ? Optional.empty()
                                : Optional.of(new Rejection("KEY_REVOKED", "revoked"));
                    }

                    @Override
                    public Optional<Share> share(Transaction transaction) {
                        return Optional.of(new Share(known.get(transaction.sender()), Share.Kind.GENERAL));
                    }

                    @Override
                    public Optional<Rejection> checkAdmission(BlockTime time, Transaction transaction) {
                        return Optional.empty();
                    }
                };
            }
        };
        Block block = chain.block(chain.root, 1, 1_000);
        Transaction own = signedBy(BOLT);
        solo.start().propose(block, 1, 0);

        members.remove(ACME.publicKey());
        solo.certify(
                Solo.finalizes(1, 0, block),
                IntStream.range(0, 4).filter(i -> i != follower).toArray());
        solo.step(new Input.Submitted(List.of(Verified.trusted(signedBy(ACME)), Verified.trusted(own))));

        assertThat(solo.replica().pending()).containsExactly(own);
    }

    @Test
    void aTransactionWhoseBalanceRunsOutIsNotProposedAndStaysOnlyForAShortWait() {
        Solo solo = replica(chain.leader(2)).start();
        Transaction soon = signedBy(BOLT);
        solo.from(leader, gossip(signedBy(ACME), soon));

        usedUp.put("acme", solo.replica().time().plus(Duration.ofSeconds(30)));
        usedUp.put("bolt", solo.replica().time().plus(Duration.ofSeconds(1)));
        nullifyFirstView(solo);
        solo.fire(Timer.Idle.class);

        assertThat(proposed(solo)).isEmpty();
        assertThat(solo.fire(Timer.Tick.class).replica().pending()).containsExactly(soon);
    }

    @Test
    void nodeAtItsDiskReserveAdmitsOnlyTransactionsOfTheReservedLane() {
        Solo solo = replica(follower).start();
        TransactionFilter filter = new TransactionFilter(solo.application, solo.store, () -> true);
        Evidence evidence = Evidence.of(
                        chain.vote(leader, Solo.nullifies(1)),
                        chain.vote(leader, Solo.finalizes(1, 0, chain.block(chain.root, 1, 1_000))))
                .orElseThrow();
        Transaction withEvidence = chain.transaction(ACME, salt++, solo.application.evidenceOperation(evidence));

        assertThat(filter.checkInclusion(signedBy(ACME), BlockTime.EPOCH).map(Rejection::code))
                .contains("DISK_FULL");
        assertThat(filter.checkInclusion(withEvidence, BlockTime.EPOCH)).isEmpty();
    }

    @Test
    void aMemberThatFillsTheMempoolThroughThisNodeKeepsNoOtherOutOfTheBlock() {
        Solo solo = replica(chain.leader(2));
        solo.mempool = new MempoolConfig(10, 1 << 20, 10);
        solo.start();
        for (int i = 0; i < 10; i++) {
            solo.step(new Input.Submitted(List.of(Verified.trusted(signedBy(ACME)))));
        }
        Transaction other = signedBy(BOLT);

        solo.from(leader, gossip(other));
        nullifyFirstView(solo);

        assertThat(proposed(solo).subList(0, 2)).contains(other);
    }

    @Test
    void aTransactionThatDoesNotFitEndsOnlyTheTurnsOfItsOwnMember() {
        Solo solo = replica(chain.leader(2)).start();
        List<Transaction> ofBolt = Stream.generate(() -> chain.transaction(BOLT, salt++, new byte[40_000]))
                .limit(3)
                .toList();
        Transaction longest = chain.transaction(ACME, salt++, new byte[100_000]);
        solo.from(leader, gossip(ofBolt.toArray(Transaction[]::new)));
        solo.from(leader, gossip(longest, signedBy(ACME)));

        nullifyFirstView(solo);

        // A leader's first blocks have 128 KiB.
        assertThat(proposed(solo)).isEqualTo(ofBolt);
    }

    @Test
    void aWithheldTransactionStartsNoTimer() {
        Solo solo = replica(follower).start();
        // These use up the member's gossip, and expire too soon to start the timers themselves.
        for (int count = 0; count < 80; count++) {
            Transaction.Draft expiring = new Transaction.Draft(
                    chain.genesis.chain(),
                    ACME.publicKey(),
                    new Transaction.Salt(0, salt++),
                    solo.clock.plus(Duration.ofSeconds(2)),
                    List.of(new byte[60_000]));
            solo.from(leader, gossip(expiring.signed(ACME.sign(expiring.signingBytes()))));
        }
        solo.armed.clear();

        solo.from(leader, gossip(signedBy(ACME)));
        assertThat(solo.armed).doesNotContain(new Timer.Delta(Solo.round(1)));

        solo.from(leader, gossip(signedBy(BOLT)));
        assertThat(solo.armed).contains(new Timer.Delta(Solo.round(1)));
    }

    @Test
    void aNodeOnlyGossipsEvidenceUntilItsKeyIsRegistered() {
        Solo solo = replica(follower);
        solo.account = Optional.of(OUTSIDER);
        solo.start();
        Evidence evidence = Evidence.of(
                        chain.vote(leader, Solo.nullifies(1)),
                        chain.vote(leader, Solo.finalizes(1, 0, chain.block(chain.root, 1, 1_000))))
                .orElseThrow();
        solo.from(leader, new Message.EvidenceMessage(evidence));

        tick(solo, 60);
        assertThat(solo.sent(Message.EvidenceMessage.class)).isNotEmpty();
        assertThat(solo.replica().pending()).isEmpty();

        members.put(OUTSIDER.publicKey(), "acme");
        tick(solo, 600);
        assertThat(solo.pooled).extracting(Transaction::sender).containsOnly(OUTSIDER.publicKey());
    }

    private static void tick(Solo solo, int ticks) {
        for (int i = 0; i < ticks; i++) {
            solo.fire(Timer.Tick.class);
        }
    }
}
