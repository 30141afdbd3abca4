package io.quorate.simulator.byzantine;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.plan.MessageTopic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What an attacker has seen, and the messages that it can make of that when a rule sends one unasked. */
final class Observations {
    private static final int OLD_PER_KIND = 24;
    private static final int NEAR_VIEWS = 64;
    private static final int RECENT_BLOCKS = 16;

    private final AdversaryContext self;
    private final Map<MessageKind, Message> newest = new EnumMap<>(MessageKind.class);
    private final Map<MessageKind, Message> newestOwn = new EnumMap<>(MessageKind.class);
    private final Map<MessageKind, List<Message>> old = new EnumMap<>(MessageKind.class);
    private final Deque<Block> recentBlocks = new ArrayDeque<>();

    Observations(AdversaryContext self) {
        this.self = self;
    }

    /** @param isOwn whether the attacker is its author */
    void add(Message message, boolean isOwn) {
        // The proposals of other attackers for distant views would hide the current one.
        if (message.carriedVote()
                .filter(vote ->
                        vote.subject().view().isAfter(self.round().view().plus(NEAR_VIEWS)))
                .isPresent()) {
            return;
        }
        (isOwn ? newestOwn : newest).put(message.kind(), message);
        List<Message> sample = old.computeIfAbsent(message.kind(), kind -> new ArrayList<>());
        if (sample.size() < OLD_PER_KIND) {
            sample.add(message);
        } else if (self.random().happens(0.1)) {
            sample.set(self.random().below(OLD_PER_KIND), message);
        }
        if (message instanceof Message.ProposalMessage shown) {
            add(shown.proposal().block());
        } else if (message instanceof Message.BlockResponse response) {
            add(response.block());
        }
    }

    private void add(Block block) {
        if (block(block.id()).isEmpty()) {
            recentBlocks.addFirst(block);
            if (recentBlocks.size() > RECENT_BLOCKS) {
                recentBlocks.removeLast();
            }
        }
    }

    Optional<Block> block(BlockId id) {
        return recentBlocks.stream().filter(block -> block.id().equals(id)).findFirst();
    }

    Optional<Block> newestBlock() {
        return Optional.ofNullable(recentBlocks.peekFirst());
    }

    /** Returns a random message of a kind from the past. */
    Optional<Message> old(MessageKind kind) {
        return Optional.ofNullable(old.get(kind)).map(self.random()::pick);
    }

    /**
     * Returns a message of a topic, or nothing if the attacker has seen too little to make one.
     *
     * @param occasion the message that has made the attacker act, which is preferred to all others
     */
    Optional<Message> make(MessageTopic topic, Optional<Message> occasion) {
        MessageKind kind = topic.kind().orElseGet(() -> self.random().pick(List.of(MessageKind.values())));
        if (topic.origin() == MessageTopic.Origin.OLD) {
            return old(
                    topic.kind().isPresent() || old.isEmpty()
                            ? kind
                            : self.random().pick(List.copyOf(old.keySet())));
        }
        boolean isOwn = topic.origin() == MessageTopic.Origin.OWN;
        Optional<Message> fitting = occasion.filter(
                message -> topic.includes(message, self.ownVote(message).isPresent()));
        if (fitting.isPresent()) {
            return fitting;
        }
        Optional<Message> seen = Optional.ofNullable((isOwn ? newestOwn : newest).get(kind));
        Optional<Message.ProposalMessage> proposal = Stream.concat(
                        occasion
                                .filter(message ->
                                        !isOwn || self.ownVote(message).isPresent())
                                .stream(),
                        Stream.ofNullable((isOwn ? newestOwn : newest).get(MessageKind.PROPOSAL)))
                .filter(Message.ProposalMessage.class::isInstance)
                .map(Message.ProposalMessage.class::cast)
                .findFirst();
        Optional<Block> block = proposal.map(shown -> shown.proposal().block());
        Optional<Vote> vote = occasion.flatMap(Message::carriedVote)
                .or(() -> Optional.ofNullable(newest.get(MessageKind.VOTE)).flatMap(Message::carriedVote));
        Optional<? extends Message> made = switch (kind) {
            case PROPOSAL -> proposal;
            case COMPACT_PROPOSAL ->
                proposal.<Message>map(Message.CompactProposal::of).or(() -> seen);
            case VOTE ->
                isOwn ? vote.flatMap(like -> ownVote(like.subject(), topic)) : vote.map(Message.VoteMessage::new);
            case CERTIFICATE ->
                isOwn || seen.isEmpty() ? vote.map(like -> certificate(self.sign(like.subject()))) : seen;
            case TRANSACTIONS ->
                isOwn
                        ? Optional.of(new Message.TransactionsMessage(List.of(self.shortTransaction(self.expiry()))))
                        : seen;
            case STATUS -> Optional.ofNullable(newestOwn.get(kind));
            case VOTE_REQUEST -> Optional.of(new Message.VoteRequest(self.round()));
            case BLOCK_REQUEST -> newestBlock().map(held -> new Message.BlockRequest(held.id()));
            case RANGE_REQUEST ->
                Optional.of(new Message.RangeRequest(Height.ZERO.next(), Message.RangeRequest.MAX_BLOCKS));
            case BLOCK_RESPONSE -> block.or(this::newestBlock).map(held -> response(held, occasion));
            case BLOCK_TRANSACTIONS ->
                block.or(this::newestBlock).map(held -> new Message.BlockTransactions(held.id(), held.transactions()));
            case EVIDENCE -> isOwn || seen.isEmpty() ? Optional.of(evidenceAgainstItself()) : seen;
            case HISTORY_REQUEST -> isOwn || seen.isEmpty() ? Optional.of(self.sign(query())) : seen;
            case HISTORY_RESPONSE -> Optional.of(self.sign(answer()));
            case SNAPSHOT ->
                Optional.of(new Message.SnapshotMessage(SnapshotContent.encode(
                        new SnapshotContent.Query(Height.ZERO, self.round().epoch(), Height.ZERO, Height.ZERO, true))));
        };
        return made.map(Message.class::cast);
    }

    /** The answer to a request for a range claims the range's last height, so that it is admitted and ends that request. */
    private static Message response(Block block, Optional<Message> occasion) {
        if (occasion.isPresent() && occasion.get() instanceof Message.RangeRequest range) {
            BlockHeader last =
                    RecordParts.with(block.header(), "height", range.from().plus(range.count() - 1));
            return new Message.BlockResponse(Block.of(last, block.transactions()), Optional.empty(), false);
        }
        return new Message.BlockResponse(block, Optional.empty(), true);
    }

    /** Returns the attacker's vote in the round of a subject, and for its block. */
    private Optional<Message> ownVote(VoteSubject like, MessageTopic topic) {
        VoteKind kind = topic.vote().orElse(like.kind());
        if (kind != VoteKind.NULLIFY && like.kind() == VoteKind.NULLIFY) {
            return Optional.empty();
        }
        return Optional.of(new Message.VoteMessage(
                self.sign(kind == VoteKind.NULLIFY ? VoteSubject.nullify(like.round()) : like.as(kind))));
    }

    private Message certificate(Vote vote) {
        Signers signers = Signers.none(Math.max(self.nodes(), vote.validator().number() + 1));
        return new Message.CertificateMessage(
                new Certificate(vote.subject(), signers.with(vote.validator()), List.of(vote.signature())));
    }

    private Message evidenceAgainstItself() {
        Round round = self.round();
        VoteSubject finalize =
                VoteSubject.finalize(round, round.view().plus(-1), Forgery.unknownBlock(VoteSubject.NO_BLOCK));
        return new Message.EvidenceMessage(Evidence.of(self.sign(VoteSubject.nullify(round)), self.sign(finalize))
                .orElseThrow());
    }

    private HistoryQuery query() {
        return new HistoryQuery(self.key(), self.now(), 0, Round.GENESIS);
    }

    private HistoryAnswer answer() {
        HistoryQuery query = newest.get(MessageKind.HISTORY_REQUEST) instanceof Message.HistoryRequest request
                ? request.query()
                : query();
        List<Vote> votes = Stream.of(self.sign(VoteSubject.nullify(self.round())))
                .filter(vote -> self.round().isAfter(query.above()))
                .toList();
        return new HistoryAnswer(query, self.key(), Round.GENESIS, true, votes);
    }
}
