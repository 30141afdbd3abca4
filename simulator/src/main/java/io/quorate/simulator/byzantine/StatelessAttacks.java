package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The kinds of Byzantine behavior that need no state. Each method takes a message of the validator's replica to a node,
 * and passes on what is sent instead.
 */
final class StatelessAttacks {
    private static final long MAX_DELAY_MICROS = 900_000;

    private StatelessAttacks() {}

    // ---- messages of all kinds

    /** Delays every message by a random time, so that some arrive just before a timeout and some after it. */
    static void delay(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        self.sendLater(to, message, self.random().below(MAX_DELAY_MICROS));
    }

    /** Sends only to the first validators, whose power together with its own is just below a quorum. */
    static void withhold(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (!self.isQuorumWithAllUpTo(to)) {
            out.accept(message);
        }
    }

    /** Serves and passes on blocks whose bodies do not match their headers. */
    static void corruptBodies(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (message instanceof Message.BlockResponse response) {
            out.accept(new Message.BlockResponse(
                    Forgery.mangled(response.block()), response.finalization(), response.byId()));
        } else if (message instanceof Message.ProposalMessage relayed
                && self.ownProposal(message).isEmpty()) {
            BlockProposal proposal = relayed.proposal();
            out.accept(new Message.ProposalMessage(
                    new BlockProposal(Forgery.mangled(proposal.block()), proposal.vote()), relayed.entry()));
        } else {
            out.accept(message);
        }
    }

    // ---- proposals

    private static void propose(
            AdversaryContext self, Message message, Consumer<Message> out, Function<BlockProposal, Block> other) {
        if (message instanceof Message.ProposalMessage honest
                && self.ownProposal(message).isPresent()) {
            out.accept(Forgery.proposal(self, honest, other.apply(honest.proposal())));
        } else {
            out.accept(message);
        }
    }

    /** Proposes blocks with a wrong state root. */
    static void proposeWrongRoot(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        propose(self, message, out, honest -> Forgery.wrongRoot(honest.block()));
    }

    /** Proposes invalid blocks: with a wrong proposer, time or next validator set. */
    static void proposeInvalid(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        propose(self, message, out, honest -> switch ((int)
                (honest.round().view().number() % 3)) {
            case 0 -> Forgery.wrongProposer(honest.block());
            case 1 -> Forgery.early(honest.block());
            default -> Forgery.wrongSet(honest.block());
        });
    }

    /** Proposes a different block to a single validator: the one after itself. */
    static void equivocateToOne(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (to == (self.self() + 1) % self.nodes()) {
            propose(self, message, out, honest -> Forgery.twin(honest.block()));
        } else {
            out.accept(message);
        }
    }

    /** As leader, proposes a different block to each half of the validators. Otherwise votes for two blocks. */
    static void equivocate(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (self.ownProposal(message).isEmpty()) {
            notarizeTwo(self, to, message, out);
        } else if (isInFirstHalf(to)) {
            propose(self, message, out, honest -> Forgery.twin(honest.block()));
        } else {
            out.accept(message);
        }
    }

    // ---- votes

    private static boolean isInFirstHalf(int to) {
        return to % 2 == 0;
    }

    private static Message vote(AdversaryContext self, VoteSubject subject) {
        return new Message.VoteMessage(self.sign(subject));
    }

    /** A vote of the same kind for a block that does not exist. */
    private static Message voteForUnknown(AdversaryContext self, VoteSubject subject) {
        return vote(
                self,
                new VoteSubject(
                        subject.kind(), subject.round(), subject.parentView(), Forgery.unknownBlock(subject.block())));
    }

    /** The replica's own vote in a message, if it is of this kind. */
    private static Optional<VoteSubject> own(AdversaryContext self, Message message, VoteKind kind) {
        return self.ownVote(message).filter(subject -> subject.kind() == kind);
    }

    /** Sends its votes and proposals to half of the validators only. */
    static void voteToOneHalf(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        if (isInFirstHalf(to) || self.ownVote(message).isEmpty()) {
            out.accept(message);
        }
    }

    /** Sends a second notarize vote, for another block, with each of its own. */
    static void notarizeTwo(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        out.accept(message);
        own(self, message, VoteKind.NOTARIZE).ifPresent(subject -> out.accept(voteForUnknown(self, subject)));
    }

    /**
     * Sends finalize votes for two blocks in each view: for its own block, even before a quorum notarized it, and for
     * another one.
     */
    static void finalizeTwo(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        out.accept(message);
        self.ownVote(message)
                .filter(subject -> subject.kind() != VoteKind.NULLIFY)
                .map(subject -> subject.as(VoteKind.FINALIZE))
                .ifPresent(subject -> {
                    out.accept(vote(self, subject));
                    out.accept(voteForUnknown(self, subject));
                });
    }

    /**
     * Sends both a nullify and a finalize vote in each view. Each half of the validators gets them in another order.
     */
    static void nullifyAndFinalize(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        Optional<VoteSubject> own = self.ownVote(message).filter(subject -> subject.kind() != VoteKind.NULLIFY);
        if (own.isEmpty()) {
            out.accept(message);
            return;
        }
        Message nullify = vote(self, VoteSubject.nullify(own.get().round()));
        Message finalize = vote(self, own.get().as(VoteKind.FINALIZE));
        out.accept(isInFirstHalf(to) ? nullify : finalize);
        out.accept(message);
        out.accept(isInFirstHalf(to) ? finalize : nullify);
    }

    /** Sends a nullify vote in every view with its first vote, and never a finalize vote. */
    static void nullify(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        Optional<VoteSubject> own = self.ownVote(message);
        own.ifPresent(subject -> out.accept(vote(self, VoteSubject.nullify(subject.round()))));
        if (own.isEmpty() || own.get().kind() == VoteKind.NOTARIZE) {
            out.accept(message);
        }
    }

    /** Sends finalize votes to one half of the validators and nullify votes of the same views to the other half. */
    static void splitFinalize(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        out.accept(own(self, message, VoteKind.FINALIZE)
                .filter(subject -> !isInFirstHalf(to))
                .map(subject -> vote(self, VoteSubject.nullify(subject.round())))
                .orElse(message));
    }

    /**
     * Where others lead, sends notarize votes for their block to one half of the validators and for another block to
     * the other half.
     */
    static void splitNotarize(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        out.accept(own(self, message, VoteKind.NOTARIZE)
                .filter(subject -> !isInFirstHalf(to) && message instanceof Message.VoteMessage)
                .map(subject -> voteForUnknown(self, subject))
                .orElse(message));
    }
}
