package io.quorate.simulator.byzantine;

import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tries to stall the chain, and to make one honest validator miss its turns, without signing anything that is evidence.
 * The seed chooses a combination of {@linkplain Tactic tactics}, which stays the same for the whole run. The
 * <i>victim</i> is the validator that leads the view after the saboteur's, because it needs the saboteur's block first.
 */
final class Saboteur implements Adversary {
    private static final long FALSE_HEIGHT = 1_000_000_000;
    private static final long MAX_DELAY_MICROS = 750_000;
    private static final int FULL_BLOCK_TRANSACTIONS = 1_000;
    private static final int REQUESTS_PER_TICK = 4;
    private static final int COSTLY_TRANSACTIONS = 35;
    private static final long NULLIFY_DELAY_MICROS = 50_000;
    private static final byte[] PUT = KvCalls.put("key", Bytes.ofText("x")).encode();

    private enum Tactic {
        /** Gives its blocks to all but the victim, and serves the victim none. */
        WITHHOLD_BLOCKS(0.6),
        /** Shows the victim its vote for a withheld block, so that the victim asks the saboteur first. */
        LURE(0.5),
        /** Casts no votes, except for its own proposals. */
        WITHHOLD_VOTES(0.4),
        /** Never proposes. */
        WITHHOLD_PROPOSALS(0.2),
        /** Sends each proposal to each validator after a random time. */
        DELAY_PROPOSALS(0.2),
        /** Proposes full blocks that prove invalid only when they are executed. */
        INVALID_BODIES(0.15),
        /**
         * Reports a huge height to the victim, and answers its requests with the largest block that any chain allows.
         */
        FALSE_HEIGHTS(0.6),
        /** Tells each leader that transactions are pending, and sends none. */
        EMPTY_PASSES(0.4),
        /**
         * Sends transactions that expire before they reach a leader, and costly ones that only the victim can propose
         * in time.
         */
        EXPIRING_TRANSACTIONS(0.25),
        /** Relays the transactions of others at once, to be the first that delivers them. */
        ECHO(0.4),
        /** Requests old blocks again and again, and floods the victim with statuses that show nothing. */
        REQUESTS(0.25),
        /** Proposes full valid blocks of transactions that nobody has seen. */
        FULL_BLOCKS(0.15),
        /** Instead of a proposal, sends its vote for an old block, so that honest nodes request it from each other. */
        OLD_BLOCKS(0.1),
        /** Takes the leader after the next as its victim. */
        LATER_VICTIM(0.2),
        /**
         * Gives only the victim a block of nearly the greatest work, with wrong results, and nullifies the view for the
         * others.
         */
        COSTLY_BLOCKS(0.1);

        private final double probability;

        Tactic(double probability) {
            this.probability = probability;
        }
    }

    private final Set<Tactic> tactics = EnumSet.noneOf(Tactic.class);
    private final Set<TransactionId> echoed = new TreeSet<>();
    private final List<Transaction> costly = new ArrayList<>();
    private final List<Transaction> junk = new ArrayList<>();
    private Optional<Block> newest = Optional.empty();
    private Optional<Block> largest = Optional.empty();
    private Optional<Block> oldest = Optional.empty();
    /** The proposal that a full block replaces at the next tick, when its parent is final. */
    private Optional<Message.ProposalMessage> toFill = Optional.empty();

    private Round filled = Round.GENESIS;
    private int victim;
    private long salt;

    private boolean uses(AdversaryContext self, Tactic tactic) {
        while (tactics.isEmpty()) {
            victim = (self.self() + 1) % self.nodes();
            Stream.of(Tactic.values())
                    .filter(each -> self.random().happens(each.probability))
                    .forEach(tactics::add);
        }
        return tactics.contains(tactic);
    }

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.ProposalMessage proposal
                && self.ownProposal(message).isPresent()) {
            propose(self, to, proposal, out);
        } else if (message instanceof Message.EvidenceMessage) {
            // Its replica finds that a replaced proposal contradicts its own, which nobody else has seen.
            return;
        } else if (self.ownVote(message).isPresent()) {
            vote(self, message, out);
        } else if (message instanceof Message.StatusMessage shown && uses(self, Tactic.FALSE_HEIGHTS) && to == victim) {
            Status status = shown.status();
            out.accept(new Message.StatusMessage(
                    new Status(status.round(), new Height(FALSE_HEIGHT), status.finalizedRound(), status.connected())));
        } else if (!(message instanceof Message.BlockResponse && uses(self, Tactic.WITHHOLD_BLOCKS) && to == victim)) {
            out.accept(message);
        }
    }

    private void vote(AdversaryContext self, Message message, Consumer<Message> out) {
        VoteSubject vote = self.ownVote(message).orElseThrow();
        if (uses(self, Tactic.EMPTY_PASSES) && vote.kind() != VoteKind.NOTARIZE) {
            out.accept(new Message.TransactionsMessage(
                    Optional.of(new Round(vote.round().epoch(), vote.view().next())), List.of()));
        }
        // The replica repeats the vote of its proposal in rebroadcasts and answers to vote requests, which would undo
        // what became of the proposal.
        boolean ofProposal = vote.kind() == VoteKind.NOTARIZE && self.hasProposed(vote.round());
        // A leader that nullifies its own view ends it for everybody.
        boolean givesUp = vote.kind() == VoteKind.NULLIFY && self.hasProposed(vote.round());
        if (!uses(self, Tactic.WITHHOLD_VOTES) && !ofProposal && !givesUp) {
            out.accept(message);
        }
    }

    private void propose(AdversaryContext self, int to, Message.ProposalMessage honest, Consumer<Message> out) {
        if (uses(self, Tactic.WITHHOLD_PROPOSALS)) {
            return;
        }
        Round round = honest.proposal().round();
        if (uses(self, Tactic.COSTLY_BLOCKS)) {
            Block block = honest.proposal().block();
            if (to == victim) {
                out.accept(Forgery.proposal(
                        self,
                        honest,
                        Forgery.withBody(block, costly(self, block.header().time()))));
            } else {
                self.sendLater(
                        to, new Message.VoteMessage(self.sign(VoteSubject.nullify(round))), NULLIFY_DELAY_MICROS);
            }
        } else if (uses(self, Tactic.OLD_BLOCKS)) {
            oldest.ifPresent(old ->
                    out.accept(new Message.VoteMessage(self.sign(VoteSubject.notarize(round, View.ZERO, old.id())))));
        } else if (uses(self, Tactic.INVALID_BODIES)) {
            deliver(
                    self,
                    to,
                    Forgery.proposal(
                            self,
                            honest,
                            Forgery.withBody(
                                    honest.proposal().block(),
                                    junk(self, honest.proposal().block(), FULL_BLOCK_TRANSACTIONS))),
                    out);
        } else if (!uses(self, Tactic.FULL_BLOCKS)) {
            deliver(self, to, honest, out);
        } else if (round.isAfter(filled)) {
            filled = round;
            toFill = Optional.of(honest);
        }
    }

    private void proposeFull(AdversaryContext self, Message.ProposalMessage honest) {
        Block instead = honest.proposal().block();
        BlockTime expiry = instead.header().time().plus(Duration.ofSeconds(1));
        Block block = newest.filter(
                        parent -> parent.id().equals(instead.header().parent()))
                .flatMap(parent -> Forgery.valid(
                        self,
                        instead,
                        parent.header(),
                        Stream.generate(() -> self.transaction(salt++, expiry, PUT))
                                .limit(FULL_BLOCK_TRANSACTIONS)
                                .toList()))
                .orElse(instead);
        Message proposal = Forgery.proposal(self, honest, block);
        IntStream.range(0, self.nodes()).forEach(to -> deliver(self, to, proposal, message -> self.send(to, message)));
    }

    private void deliver(AdversaryContext self, int to, Message proposal, Consumer<Message> out) {
        if (uses(self, Tactic.WITHHOLD_BLOCKS) && to == victim) {
            if (uses(self, Tactic.LURE)) {
                out.accept(new Message.VoteMessage(proposal.carriedVote().orElseThrow()));
            }
        } else if (uses(self, Tactic.DELAY_PROPOSALS)) {
            self.sendLater(to, proposal, self.random().below(MAX_DELAY_MICROS));
        } else {
            out.accept(proposal);
        }
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.ProposalMessage shown) {
            Round round = shown.proposal().round();
            newest = Optional.of(shown.proposal().block());
            oldest = oldest.or(() -> newest);
            long own = round.view().number() - (uses(self, Tactic.LATER_VICTIM) ? 2 : 1);
            if (own > 0 && self.hasProposed(new Round(round.epoch(), new View(own)))) {
                victim = shown.proposal().vote().validator().number();
            }
        } else if (message instanceof Message.RangeRequest request
                && uses(self, Tactic.FALSE_HEIGHTS)
                && newest.isPresent()) {
            if (largest.isEmpty()) {
                largest = Optional.of(
                        Forgery.withBody(newest.get(), junk(self, newest.get(), Parameters.MAX_LIMITS.transactions())));
            }
            Block block = Forgery.at(
                    largest.orElseThrow(),
                    new Epoch(FALSE_HEIGHT),
                    request.from().plus(request.count() - 1));
            self.send(victim, new Message.BlockResponse(block, Optional.empty()));
        } else if (message instanceof Message.TransactionsMessage batch
                && uses(self, Tactic.ECHO)
                && !batch.transactions().isEmpty()
                && echoed.add(batch.transactions().get(0).id())) {
            self.sendToAll(new Message.TransactionsMessage(Optional.empty(), batch.transactions()));
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        toFill.ifPresent(honest -> proposeFull(self, honest));
        toFill = Optional.empty();
        if (uses(self, Tactic.EXPIRING_TRANSACTIONS) && newest.isPresent()) {
            BlockTime expiry = newest.get()
                    .header()
                    .time()
                    .plus(Duration.ofMillis(self.random().below(300)));

            self.send(
                    self.random().below(self.nodes()),
                    new Message.TransactionsMessage(Optional.empty(), List.of(self.transaction(salt++, expiry, PUT))));
            if (self.random().happens(0.03)) {
                self.send(
                        victim,
                        new Message.TransactionsMessage(
                                Optional.empty(), List.of(manyWrites(self, expiry.plus(Duration.ofSeconds(1))))));
            }
        }
        for (int i = 0; i < REQUESTS_PER_TICK && uses(self, Tactic.REQUESTS); i++) {
            self.send(victim, new Message.RangeRequest(Height.ZERO.next(), Message.RangeRequest.MAX_BLOCKS));
            self.send(
                    victim,
                    new Message.StatusMessage(new Status(
                            self.round(),
                            Height.ZERO,
                            new Round(self.round().epoch(), View.ZERO),
                            Signers.none(self.nodes()))));
            newest.ifPresent(block -> self.send(victim, new Message.BlockRequest(block.id())));
        }
    }

    /** Returns validly signed transactions that pass the checks before the signatures, and call no module. */
    private List<Transaction> junk(AdversaryContext self, Block near, int count) {
        while (junk.size() < count) {
            junk.add(self.transaction(salt++, near.header().time().plus(Duration.ofMinutes(30)), new byte[] {6}));
        }
        return List.copyOf(junk.subList(0, count));
    }

    /**
     * Returns transactions that write as many keys as they may. No block with them becomes final, so they serve again
     * and again.
     */
    private List<Transaction> costly(AdversaryContext self, BlockTime now) {
        while (costly.size() < COSTLY_TRANSACTIONS) {
            costly.add(manyWrites(self, now.plus(Duration.ofMinutes(30))));
        }
        return costly;
    }

    private Transaction manyWrites(AdversaryContext self, BlockTime expiry) {
        byte[][] puts = IntStream.range(0, Transaction.MAX_OPERATIONS)
                .mapToObj(key -> KvCalls.put("node-" + self.self() + "/" + key, Bytes.ofText("" + salt))
                        .encode())
                .toArray(byte[][]::new);
        return self.transaction(salt++, expiry, puts);
    }
}
