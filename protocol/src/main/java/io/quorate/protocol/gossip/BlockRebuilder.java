package io.quorate.protocol.gossip;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.BlockVerifier;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Rebuilds the blocks of compact proposals from the transactions that this replica holds, and requests the others from the senders
 * (consensus.md, Compact proposals). A rebuilt block is verified like a whole proposal. This only adds speed: if it fails, the block
 * is fetched by its id. Not thread-safe.
 */
public final class BlockRebuilder {
    /** Beyond this number of rounds, the block of the earliest is given up. */
    private static final int MAX_ROUNDS = 4;

    private final Function<Hash, Optional<Transaction>> pending;

    private final BlockVerifier verifier;
    private final Resolver resolver;
    private final TreeMap<Round, Partial> partials = new TreeMap<>();

    /** The block of the first compact proposal of a round. */
    private static final class Partial {
        private final Message.CompactProposal proposal;
        private final Set<PeerId> senders = new TreeSet<>();
        private final Set<Hash> missing;
        private final Map<Hash, Transaction> found = new LinkedHashMap<>();
        private long foundBytes;

        /** Whether the leader's vote was counted and relayed without the block. */
        private boolean wasIncomplete;

        /** Whether only the whole block can help. */
        private boolean hasFailed;

        Partial(Message.CompactProposal proposal) {
            this.proposal = proposal;
            this.missing = new TreeSet<>(proposal.names());
        }

        /** The header bounds the memory, whatever the names stand for. */
        void add(Transaction transaction) {
            if (foundBytes + transaction.size() <= proposal.header().bodySize()
                    && missing.remove(transaction.leafHash())) {
                found.put(transaction.leafHash(), transaction);
                foundBytes += transaction.size();
            }
        }

        /** Returns the request for the missing transactions, if there are any. */
        Optional<Message> request() {
            if (missing.isEmpty()) {
                return Optional.empty();
            }
            BitSet positions = new BitSet();
            for (int position = 0; position < proposal.names().size(); position++) {
                positions.set(position, missing.contains(proposal.names().get(position)));
            }
            return Optional.of(Message.BlockRequest.ofPositions(proposal.block(), positions));
        }

        /** Returns the whole proposal, unless a transaction is missing or the header states other counts than its body has. */
        Optional<Message> whole() {
            // A name that occurs twice makes the block invalid, and could make it longer than its header states.
            if (found.size() != proposal.names().size()) {
                return Optional.empty();
            }
            BlockHeader header = proposal.header();
            List<Transaction> body = new ArrayList<>(found.size());
            proposal.names().forEach(name -> body.add(found.get(name)));
            if (foundBytes != header.bodySize() || Block.operationCount(body) != header.operationCount()) {
                return Optional.empty();
            }
            return Optional.of(new Message.ProposalMessage(
                    new BlockProposal(Block.of(header, body), proposal.vote()), Optional.empty()));
        }
    }

    /** @param pending returns the transaction of the mempool that has a name */
    public BlockRebuilder(Function<Hash, Optional<Transaction>> pending, BlockVerifier verifier, Resolver resolver) {
        this.pending = pending;

        this.verifier = verifier;
        this.resolver = resolver;
    }

    /**
     * Handles a proposal whose vote is verified, and whose names match its header. Each sender is served once, at its own cost, so that
     * none can keep another's copy from being used.
     *
     * @param received transactions that have arrived, and may not be in the mempool yet
     * @return whether the block is complete, and is being verified
     */
    public boolean onProposal(PeerId from, Message.CompactProposal proposal, List<Transaction> received) {
        if (!partials.containsKey(proposal.round())) {
            begin(proposal);
        }
        Partial partial = partials.get(proposal.round());
        if (partial == null || !partial.proposal.block().equals(proposal.block())) {
            resolver.onUnusableNames(from, proposal.block());
            return false;
        }
        if (partial.senders.contains(from)) {
            return false;
        }
        if (!partial.hasFailed) {
            resolver.narrow(proposal.block(), proposal.round(), partial::request);
        }
        add(partial, received);
        partial.senders.add(from);
        if (partial.missing.isEmpty()) {
            return verify(partial, List.of(from));
        }
        partial.wasIncomplete = true;
        if (!partial.hasFailed) {
            resolver.requestMissing(from, proposal.block(), partial.senders.size() == 1);
        }
        return false;
    }

    private void begin(Message.CompactProposal proposal) {
        Partial partial = new Partial(proposal);
        proposal.names().forEach(name -> pending.apply(name).ifPresent(partial::add));
        partials.put(proposal.round(), partial);

        if (partials.size() > MAX_ROUNDS) {
            giveUp(partials.pollFirstEntry().getValue());
        }
    }

    /** Handles the answer to a request. If it leaves the block incomplete, the whole block is requested at once. */
    public void onAnswer(Message.BlockTransactions answer) {
        for (Partial partial : partials.values()) {
            if (partial.proposal.block().equals(answer.block())) {
                add(partial, answer.transactions());
                if (!partial.missing.isEmpty()) {
                    giveUp(partial);
                }
            }
        }
    }

    /** Handles transactions that gossip has delivered, which may be faster than the answer. */
    public void onTransactions(List<Transaction> transactions) {
        partials.values().forEach(partial -> add(partial, transactions));
    }

    private void add(Partial partial, List<Transaction> transactions) {
        if (!partial.missing.isEmpty()) {
            transactions.forEach(partial::add);
            if (partial.missing.isEmpty() && !partial.senders.isEmpty()) {
                verify(partial, partial.senders);
            }
        }
    }

    private boolean verify(Partial partial, Collection<PeerId> senders) {
        Optional<Message> whole = partial.whole();
        if (whole.isEmpty()) {
            giveUp(partial);
            return false;
        }

        senders.forEach(sender -> verifier.verify(sender, whole.get()));
        return true;
    }

    private void giveUp(Partial partial) {
        if (!partial.hasFailed) {
            partial.hasFailed = true;
            resolver.requestWhole(partial.proposal.block());
        }
    }

    /** Returns whether a block is being rebuilt. */
    public boolean isBusy() {
        return partials.values().stream().anyMatch(partial -> !partial.hasFailed);
    }

    /** Forgets a block that has been verified. Returns whether only its leader's vote has been relayed so far. */
    public boolean finish(BlockProposal proposal) {
        Partial partial = partials.get(proposal.round());
        if (partial == null || !partial.proposal.block().equals(proposal.block().id())) {
            return false;
        }
        partials.remove(proposal.round());
        return partial.wasIncomplete;
    }

    /** Forgets the blocks of final rounds, and those that have arrived in another way. */
    public void retain(Round finalized, Predicate<BlockId> isHeld) {
        partials.values()
                .removeIf(partial ->
                        !partial.proposal.round().isAfter(finalized) || isHeld.test(partial.proposal.block()));
    }
}
