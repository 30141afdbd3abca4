package io.quorate.simulator.explore;

import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * All subjects that any validator proposes or votes for within the bounds. Subjects are numbered, so that a set of
 * them fits a bitmap. The Byzantine validator leads one view, in which it proposes anything to anybody, and it signs
 * anything.
 */
final class Statements {
    private static final int MAX_SUBJECTS = Long.SIZE;

    final ExplorerChain explorerChain;
    final ExplorerBounds explorerBounds;
    final int byzantine;
    private final List<VoteSubject> subjects = new ArrayList<>();
    private final Map<VoteSubject, Integer> numbers = new TreeMap<>();
    private final Map<VoteSubject, Block> proposed = new TreeMap<>();
    private final Map<VoteSubject, Integer> proposers = new TreeMap<>();
    private final Map<BlockId, Block> blocks = new TreeMap<>();
    /** The disk contents with which replicas crashed in a later view of the second epoch and returned to it. */
    private final Set<DiskRemains> returnedWith = EnumSet.noneOf(DiskRemains.class);
    /** For each Byzantine proposal on an honest block, the proposal of that block. */
    private final Map<Integer, Integer> parentProposals = new TreeMap<>();
    /** The subjects that the Byzantine validator signs without anybody else. */
    private long byzantineStatements;

    Statements(ExplorerChain explorerChain, ExplorerBounds explorerBounds) {
        this.explorerChain = explorerChain;
        this.explorerBounds = explorerBounds;
        this.byzantine = explorerChain.leader(explorerBounds.byzantineView());
        blocks.put(explorerChain.root.id(), explorerChain.root);
        if (explorerBounds.byzantineView() == 1) {
            Block block = first(BlockTime.EPOCH);
            for (int i = 0;
                    i < explorerBounds.blocks();
                    i++, block = first(block.header().time())) {
                proposeByzantine(block, View.ZERO);
            }
        } else if (explorerBounds.byzantineView() <= explorerBounds.views()) {
            proposeByzantine(first(BlockTime.EPOCH), View.ZERO);
            if (explorerBounds.blocks() > 2) {
                // The header names genesis as parent, but the vote names a view in which another block was proposed.
                proposeByzantine(first(BlockTime.EPOCH), View.ZERO.next());
            }
        }
        for (long view = 1; view <= explorerBounds.views(); view++) {
            byzantineStatements |= bit(number(VoteSubject.nullify(Round.of(1, view))));
        }
        for (long view = 1; view <= explorerBounds.viewsAfter(); view++) {
            byzantineStatements |= bit(number(VoteSubject.nullify(Round.of(2, view))));
        }
    }

    private int proposeByzantine(Block block, View parentView) {
        VoteSubject notarize =
                VoteSubject.notarize(Round.of(1, explorerBounds.byzantineView()), parentView, block.id());
        int number = propose(block, notarize, byzantine);
        byzantineStatements |= bit(number) | bit(number(notarize.as(VoteKind.FINALIZE)));
        return number;
    }

    /** Adds a proposal of a Byzantine leader on the block of an earlier honest leader. */
    private void proposeByzantineAfter(int first) {
        View view = subjects.get(first).view();
        Block parent = block(subjects.get(first));
        if (explorerBounds.blocks() > 1) {
            parentProposals.put(
                    proposeByzantine(
                            explorerChain
                                    .makeOn(parent, parent.header().time(), byzantine)
                                    .block(),
                            view),
                    first);
        }
    }

    /** All proposed blocks. */
    Set<BlockId> blocks() {
        return blocks.keySet();
    }

    static long bit(int number) {
        return 1L << number;
    }

    /** A block on genesis. If it ends the epoch, an honest validator leads the first view of the next one. */
    private Block first(BlockTime after) {
        ExplorerChain.Made made;
        BlockTime time = after;
        do {
            time = new BlockTime(time.millis() + 1);
            made = explorerChain.make(time, byzantine);
        } while (explorerBounds.endsAnEpoch() && made.leader(1) == byzantine);
        return made.block();
    }

    private int propose(Block block, VoteSubject subject, int proposer) {
        blocks.put(block.id(), block);
        proposers.put(subject, proposer);
        proposed.put(subject, block);
        return number(subject);
    }

    /**
     * Records a message of an honest validator. Returns the number of its subject, unless that is beyond the bounds.
     */
    Optional<Integer> say(Message message) {
        if (message instanceof Message.ProposalMessage proposalMessage) {
            VoteSubject subject = proposalMessage.proposal().vote().subject();
            return explorerBounds.admits(subject.round())
                    ? Optional.of(sayProposed(proposalMessage.proposal()))
                    : Optional.empty();
        }
        if (message instanceof Message.VoteMessage cast) {
            VoteSubject subject = cast.vote().subject();
            return explorerBounds.admits(subject.round()) ? Optional.of(number(subject)) : Optional.empty();
        }
        return Optional.empty();
    }

    private int sayProposed(BlockProposal proposal) {
        VoteSubject subject = proposal.vote().subject();
        boolean isNew = !proposed.containsKey(subject);
        int number =
                propose(proposal.block(), subject, proposal.vote().validator().number());
        if (isNew
                && subject.round().equals(Round.of(1, 1))
                && explorerBounds.byzantineView() <= explorerBounds.views()) {
            proposeByzantineAfter(number);
        }
        return number;
    }

    int number(VoteSubject subject) {
        Integer known = numbers.get(subject);
        if (known != null) {
            return known;
        }
        int number = subjects.size();
        if (number == MAX_SUBJECTS) {
            throw new IllegalStateException("too many subjects for a bitmap: " + subjects);
        }
        subjects.add(subject);
        numbers.put(subject, number);
        return number;
    }

    /** Whether a block was proposed in two views. */
    boolean isProposedAgain() {
        return proposed.keySet().stream()
                .anyMatch(one -> proposed.keySet().stream()
                        .anyMatch(other -> one.block().equals(other.block())
                                && !one.round().equals(other.round())));
    }

    /** Whether an epoch ended, and a block was proposed in the next one. */
    boolean isProposedAfter() {
        return proposed.keySet().stream()
                .anyMatch(subject -> subject.round().epoch().number() > 1);
    }

    /** Records that a replica crashed in a round and returned to it. */
    void cameBack(Round round, DiskRemains diskRemains) {
        if (round.epoch().number() == 2 && round.view().number() > 1) {
            returnedWith.add(diskRemains);
        }
    }

    /**
     * Whether a replica crashed in a later view of the second epoch and returned to it, both with its store intact
     * and with a store that had lost that epoch.
     */
    boolean isBack() {
        return returnedWith.containsAll(DiskRemains.BETWEEN_STEPS);
    }

    VoteSubject subject(int number) {
        return subjects.get(number);
    }

    int size() {
        return subjects.size();
    }

    /** A proposed block, or genesis. */
    Optional<Block> known(BlockId id) {
        return Optional.ofNullable(blocks.get(id));
    }

    /** Whether the subject is a proposal, and not only voted for. */
    boolean isProposed(int number) {
        return proposed.containsKey(subjects.get(number));
    }

    long byzantineStatements() {
        return byzantineStatements;
    }

    /** The proposals that must have been sent before this one can arrive. An honest proposal needs itself. */
    long needs(int number) {
        if ((byzantineStatements & bit(number)) == 0) {
            return bit(number);
        }
        Integer below = parentProposals.get(number);
        return below == null ? 0 : bit(below);
    }

    /** The proposals of a round. */
    long proposedIn(Round round) {
        long all = 0;
        for (VoteSubject subject : proposed.keySet()) {
            all |= subject.round().equals(round) ? bit(number(subject)) : 0;
        }
        return all;
    }

    /** The subjects of the given views, out of some subjects of one epoch. */
    long ofViews(long some, List<Long> views) {
        long all = 0;
        for (long left = some; left != 0; left &= left - 1) {
            int number = Long.numberOfTrailingZeros(left);
            all |= views.contains(subjects.get(number).view().number()) ? bit(number) : 0;
        }
        return all;
    }

    /** Whether it matters who signed a subject, because the signers may reveal that the leader equivocates. */
    boolean mattersWhoSigned(int number) {
        VoteSubject subject = subjects.get(number);
        return subject.kind() == VoteKind.NOTARIZE
                && subject.round().equals(Round.of(1, explorerBounds.byzantineView()));
    }

    /** Whether a subject is the validator's own proposal. */
    boolean leads(int validator, int number) {
        return isProposed(number) && proposer(number) == validator;
    }

    /** The subjects of an epoch. */
    long ofEpoch(Epoch epoch) {
        long all = 0;
        for (int number = 0; number < subjects.size(); number++) {
            all |= subjects.get(number).round().epoch().equals(epoch) ? bit(number) : 0;
        }
        return all;
    }

    Vote vote(int validator, int number) {
        VoteSubject subject = subjects.get(number);
        return new Vote(
                subject,
                new ValidatorIndex(validator),
                explorerChain.signer(validator).sign(SigningBytes.of(explorerChain.genesis.chain(), subject)));
    }

    /** The proposal as it arrives. The certificate that is usually sent with it arrives separately. */
    Message.ProposalMessage proposal(int number) {
        VoteSubject subject = subjects.get(number);
        return new Message.ProposalMessage(
                new BlockProposal(block(subject), vote(proposer(number), number)), Optional.empty());
    }

    private Block block(VoteSubject subject) {
        Block block = proposed.get(subject);
        if (block == null) {
            throw new IllegalStateException("there is no proposal of " + subject);
        }
        return block;
    }

    /** The proposer. In the second epoch it depends on the block that the epoch started with. */
    int proposer(int number) {
        Integer proposer = proposers.get(subjects.get(number));
        if (proposer == null) {
            throw new IllegalStateException("there is no proposal of " + subjects.get(number));
        }
        return proposer;
    }

    /**
     * The messages in which the Byzantine validator forwards a proposal and answers a block request, both with a
     * wrong body.
     */
    List<Message> mangled(int number) {
        Block block = explorerChain.mangled(block(subjects.get(number)));
        return List.of(
                new Message.ProposalMessage(new BlockProposal(block, vote(proposer(number), number)), Optional.empty()),
                new Message.BlockResponse(block, Optional.empty(), true));
    }
}
