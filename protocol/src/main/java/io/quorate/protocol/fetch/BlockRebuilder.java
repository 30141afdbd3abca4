package io.quorate.protocol.fetch;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Collects the transactions of one compact proposal, and says which are missing (consensus.md, Compact proposals). Not
 * thread-safe.
 */
final class BlockRebuilder {
    private final Message.CompactProposal proposal;
    private final Set<Hash> missing;
    private final Map<Hash, Transaction> found = new LinkedHashMap<>();
    private long foundBytes;

    /** @param pending returns the transaction of the mempool that has a name */
    BlockRebuilder(Message.CompactProposal proposal, Function<Hash, Optional<Transaction>> pending) {
        this.proposal = proposal;
        this.missing = new LinkedHashSet<>(proposal.names());
        proposal.names().forEach(name -> pending.apply(name).ifPresent(this::add));
    }

    Round round() {
        return proposal.round();
    }

    BlockId block() {
        return proposal.block();
    }

    /** Takes a transaction if it is missing. The header bounds the memory, whatever the names stand for. */
    void add(Transaction transaction) {
        if (foundBytes + transaction.size() <= proposal.header().bodySize() && missing.remove(transaction.leafHash())) {
            found.put(transaction.leafHash(), transaction);
            foundBytes += transaction.size();
        }
    }

    boolean isComplete() {
        return missing.isEmpty();
    }

    /** Returns the request for the missing transactions, of which there must be one. */
    Message request() {
        BitSet positions = new BitSet();
        for (int position = 0; position < proposal.names().size(); position++) {
            positions.set(position, missing.contains(proposal.names().get(position)));
        }
        return Message.BlockRequest.ofPositions(proposal.block(), positions);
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
