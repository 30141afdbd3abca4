package io.quorate.simulator.byzantine;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.plan.MessageTopic;
import io.quorate.simulator.plan.Receivers;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Carries out the rules of a plan (attack-plans.md, Rules). What one rule sends passes through no other. */
final class RuleFollower implements Adversary {
    /** Hashing transactions is most of the work of a run, so the rules that send pause beyond this rate. */
    private static final long BYTES_PER_SECOND = 4_000_000;

    private static final long BYTES_PER_TICK = BYTES_PER_SECOND / 10;

    /** A short message counts as this long. */
    private static final long MIN_BYTES = 4_000;

    private static final long BYTES_PER_SIGNATURE = 1_000;

    private final AdversaryContext self;
    private final List<Move> moves;
    private final Observations seen;
    private final Forgery forgery;

    private final boolean replacesBlocks;

    private Round round = Round.GENESIS;
    private int successor;
    private int secondSuccessor;
    private long bytesLeft = BYTES_PER_TICK;

    /** A rule, and what it has last made of a message. A replica sends one message to each peer in turn, and all get the same. */
    private final class Move {
        private final Rule rule;
        private final long salt = self.random().nextLong();
        private Optional<Message> cause = Optional.empty();
        private List<Message> effect = List.of();
        private int anyone;

        Move(Rule rule) {
            this.rule = rule;
        }

        List<Message> once(Message message, Supplier<List<Message>> make) {
            // A proposal that is sent again may have another certificate, but must not become another block.
            if (cause.filter(last -> last.equals(message) || isSameProposal(last, message))
                    .isEmpty()) {
                cause = Optional.of(message);
                effect = make.get();
            }
            return effect;
        }
    }

    RuleFollower(AdversaryContext self, List<Rule> rules) {
        this.self = self;
        this.moves = rules.stream().map(Move::new).toList();
        this.replacesBlocks = rules.stream()
                .anyMatch(rule -> rule.action() == Rule.Action.CHANGE
                        && rule.topic().kind().equals(Optional.of(MessageKind.PROPOSAL))
                        && rule.topic().origin() != MessageTopic.Origin.FOREIGN);
        this.seen = new Observations(self);
        this.forgery = new Forgery(self, seen);
        this.successor = (self.self() + 1) % self.nodes();
        this.secondSuccessor = (self.self() + 2) % self.nodes();
    }

    private static boolean isSameProposal(Message one, Message other) {
        return one instanceof Message.ProposalMessage first
                && other instanceof Message.ProposalMessage second
                && first.proposal().vote().equals(second.proposal().vote());
    }

    @Override
    public void onSend(int to, Message original, Consumer<Message> out) {
        followView();
        Optional<Message> shown = withoutReplacedBlocks(original);
        if (shown.isEmpty()) {
            return;
        }
        Message message = shown.get();
        Round in = roundOf(message);
        boolean isOwn = self.ownVote(message).isPresent();
        boolean isWithheld = false;
        long delayMicros = 0;
        for (Move move : moves) {
            Rule rule = move.rule;
            if (!isTriggered(move, Rule.Event.SENDING, Optional.of(message), isOwn, in)
                    || !isReceiver(move, to, to, in)) {
                continue;
            }
            Message current = message;
            switch (rule.action()) {
                case WITHHOLD -> isWithheld = true;
                case DELAY -> delayMicros += micros(rule.delay());
                case REPEAT -> send(rule, to, move.once(current, () -> withinRate(rule, () -> Optional.of(current))));
                case CHANGE ->
                    message = move.once(current, () -> List.of(replace(rule, current)))
                            .getFirst();
                case SEND -> send(rule, to, move.once(current, () -> make(rule, Optional.of(current))));
                case RECONNECT -> self.reconnect(to);
                case ABSTAIN -> {}
            }
        }
        seen.add(message, isOwn || message.carriedVote().isEmpty());
        if (isWithheld) {
            return;
        }
        if (delayMicros == 0) {
            out.accept(message);
        } else {
            self.sendLater(to, message, delayMicros);
        }
    }

    @Override
    public void onReceive(int from, Message message) {
        followView();
        seen.add(message, self.ownVote(message).isPresent());
        // Two attackers would otherwise answer each other without end.
        if (!self.isAlly(from)) {
            act(Rule.Event.RECEIVING, Optional.of(message), from);
        }
    }

    @Override
    public boolean mayAbstain() {
        return moves.stream().anyMatch(move -> move.rule.action() == Rule.Action.ABSTAIN);
    }

    @Override
    public boolean abstains(VoteSubject vote) {
        boolean isProposal = vote.kind() == VoteKind.NOTARIZE && isLedBy(self.self(), vote.round(), 0);
        return !isProposal
                && moves.stream()
                        .anyMatch(move -> move.rule.action() == Rule.Action.ABSTAIN
                                && move.rule.topic().vote().orElse(vote.kind()) == vote.kind()
                                && appliesIn(move, vote.round()));
    }

    @Override
    public void onTick() {
        // It saves for a second at most, and the longest message makes it pause for no longer.
        bytesLeft = Math.max(-BYTES_PER_SECOND, Math.min(BYTES_PER_SECOND, bytesLeft)) + BYTES_PER_TICK;
        followView();
        act(Rule.Event.TICK, Optional.empty(), self.self());
    }

    private void followView() {
        if (self.round().isAfter(round)) {
            round = self.round();
            if (isLedBy(self.self(), round, 0)) {
                successor = leader(round, 1).orElse(successor);
                secondSuccessor = leader(round, 2).orElse(secondSuccessor);
            }
            act(Rule.Event.VIEW, Optional.empty(), self.self());
        }
    }

    private void act(Rule.Event event, Optional<Message> message, int sender) {
        Round in = message.map(this::roundOf).orElse(round);
        for (Move move : moves) {
            if (isTriggered(move, event, message, message.flatMap(self::ownVote).isPresent(), in)) {
                Rule rule = move.rule;
                List<Message> made = rule.action() == Rule.Action.SEND ? make(rule, message) : List.of();
                move.anyone = self.random().below(self.nodes());
                for (int to = 0; to < self.nodes(); to++) {
                    if (isReceiver(move, to, sender, in) && rule.action() == Rule.Action.RECONNECT) {
                        self.reconnect(to);
                    } else if (isReceiver(move, to, sender, in)) {
                        send(rule, to, made);
                    }
                }
            }
        }
    }

    // ---- when, and to whom

    private Round roundOf(Message message) {
        return message.carriedVote().map(vote -> vote.subject().round()).orElse(round);
    }

    private boolean isTriggered(Move move, Rule.Event event, Optional<Message> message, boolean isOwn, Round in) {
        Rule.Trigger trigger = move.rule.trigger();
        return trigger.event() == event
                && message.stream().allMatch(present -> trigger.topic().includes(present, isOwn))
                && appliesIn(move, in);
    }

    private boolean appliesIn(Move move, Round in) {
        return switch (move.rule.views()) {
            case ALL_VIEWS -> true;
            case OWN_VIEWS -> isLedBy(self.self(), in, 0);
            case OTHER_VIEWS -> !isLedBy(self.self(), in, 0);
            case VIEWS_BEFORE_OWN -> isLedBy(self.self(), in, 1);
            case VIEWS_AFTER_OWN -> isLedBy(self.self(), in, -1);
            case SOME_VIEWS -> SeededRandom.of(move.salt, in.toString()).happens(0.5);
        };
    }

    private boolean isReceiver(Move move, int node, int sender, Round in) {
        Receivers receivers = move.rule.receivers();
        if (node == self.self()) {
            return receivers.equals(new Receivers(Receivers.Role.ITSELF, false));
        }
        boolean hasRole = switch (receivers.role()) {
            case ALL -> true;
            case LEADER -> isLedBy(node, in, 0);
            case NEXT_LEADER -> isLedBy(node, in, 1);
            case SECOND_LEADER -> isLedBy(node, in, 2);
            case SUCCESSOR -> node == successor;
            case SECOND_SUCCESSOR -> node == secondSuccessor;
            case HALF -> node % 2 == 0;
            case QUORUM -> !self.isQuorumWithAllUpTo(node - 1);
            case NEARLY_A_QUORUM -> !self.isQuorumWithAllUpTo(node);
            case SENDER -> node == sender;
            case ANYONE ->
                move.rule.trigger().event() == Rule.Event.SENDING
                        ? self.random().below(self.nodes()) == 0
                        : node == move.anyone;
            case ITSELF -> false;
        };
        return hasRole != receivers.isInverted();
    }

    private OptionalInt leader(Round from, int viewsLater) {
        return from.view().number() + viewsLater < 1
                ? OptionalInt.empty()
                : self.leader(new Round(from.epoch(), from.view().plus(viewsLater)));
    }

    private boolean isLedBy(int node, Round from, int viewsLater) {
        return leader(from, viewsLater).equals(OptionalInt.of(node));
    }

    // ---- what

    /** The replica does not know that its block was replaced, and would show its vote for that block, or accuse itself. */
    private Optional<Message> withoutReplacedBlocks(Message message) {
        if (!replacesBlocks) {
            return Optional.of(message);
        } else if (message instanceof Message.StatusMessage shown) {
            Status status = shown.status();
            return Optional.of(new Message.StatusMessage(
                    new Status(status.round(), status.finalizedHeight(), status.finalizedRound(), status.connected())));
        } else if (message instanceof Message.EvidenceMessage shown) {
            return Optional.of(message)
                    .filter(any -> shown.evidence().votes().stream().noneMatch(self::isOwn));
        }
        return Optional.of(message)
                .filter(any -> !(message instanceof Message.VoteMessage cast && isForReplacedBlock(cast.vote())));
    }

    private boolean isForReplacedBlock(Vote vote) {
        return self.isOwn(vote)
                && vote.subject().kind() == VoteKind.NOTARIZE
                && self.hasProposed(vote.subject().round());
    }

    private Message replace(Rule rule, Message message) {
        if (self.ownProposal(message).isPresent()) {
            Message changed = change(rule, message);
            seen.add(changed, true);
            return changed;
        }
        boolean addsLoad = rule.variants().stream()
                .flatMap(List::stream)
                .anyMatch(change -> change.value().isLoad());
        Message changed = bytesLeft > 0 || !addsLoad ? change(rule, message) : message;
        bytesLeft -= Math.max(0, cost(changed) - cost(message));
        return changed;
    }

    private List<Message> make(Rule rule, Optional<Message> occasion) {
        if (rule.trigger().event() == Rule.Event.SENDING
                && rule.count() == 1
                && rule.variants().isEmpty()) {
            // The replica's own rate bounds these.
            return seen.make(rule.topic(), occasion).stream().toList();
        }
        return withinRate(rule, () -> seen.make(rule.topic(), occasion).map(plain -> change(rule, plain)));
    }

    private List<Message> withinRate(Rule rule, Supplier<Optional<Message>> next) {
        List<Message> made = new ArrayList<>();
        for (int i = 0; i < rule.count() && bytesLeft > 0; i++) {
            next.get().ifPresent(message -> {
                made.add(message);
                bytesLeft -= cost(message);
            });
        }
        return made;
    }

    /** Returns the message itself if the changed one could not cross a real connection. */
    private Message change(Rule rule, Message message) {
        if (rule.variants().isEmpty()) {
            return message;
        }
        Message changed = message;
        for (Rule.Change change : self.random().pick(rule.variants())) {
            changed = forgery.apply(changed, change).orElse(changed);
        }
        try {
            var _ = WireCodec.decode(WireCodec.encode(changed));
            return changed;
        } catch (IllegalArgumentException | IllegalStateException e) {
            return message;
        }
    }

    private void send(Rule rule, int to, List<Message> messages) {
        for (Message message : messages) {
            if (to != self.self()) {
                self.sendLater(to, message, micros(rule.delay()));
            } else if (message instanceof Message.TransactionsMessage batch) {
                batch.transactions().forEach(self::submit);
            }
        }
    }

    private static long cost(Message message) {
        return Math.max(MIN_BYTES, MessageSize.of(message) + BYTES_PER_SIGNATURE * message.signatureCount());
    }

    private long micros(Rule.Wait wait) {
        return wait.isRandom() ? self.random().between(1, 1_000 * wait.millis()) : 1_000 * wait.millis();
    }
}
