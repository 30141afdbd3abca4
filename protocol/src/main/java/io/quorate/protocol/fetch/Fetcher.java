package io.quorate.protocol.fetch;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.consensus.Need;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.BlockVerifier;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Has one row for each item that this replica lacks, and sends the requests for it. The rows are derived from the needs
 * of consensus after every step (consensus.md, Needs), so nothing has to report that an item has arrived or is obsolete.
 * Besides those, a block has a row while it is being rebuilt from a compact proposal. Not thread-safe.
 */
public final class Fetcher {
    /** Beyond this number of rounds, the block of the earliest is no longer rebuilt. */
    private static final int MAX_REBUILT_ROUNDS = 4;

    private final Consensus consensus;
    private final Neighbours peers;
    private final PeerLimits limits;
    private final Network network;
    private final BlockVerifier verifier;
    private final Function<Hash, Optional<Transaction>> pending;
    private final HeuristicFilter filter;

    /** The rows, by the {@linkplain Need#name names} of their items. */
    private final Map<String, Row> table = new TreeMap<>();

    /** A need, with the search that lasts as long as it does. */
    private record Needed(Need need, Search search) {}

    private final class Row {
        private final Resolver resolver = new Resolver(limits);
        private Optional<Needed> needed = Optional.empty();
        private Optional<BlockRebuilder> rebuilder = Optional.empty();

        /** The peers that have sent the names of the block. */
        private final Set<PeerId> senders = new TreeSet<>();

        /** Whether only the whole block can help. */
        private boolean hasFailed;

        boolean isBeingRebuilt() {
            return rebuilder.isPresent() && !hasFailed;
        }

        boolean isSearchedFor() {
            return needed.isPresent() && needed.get().search().hasBegun();
        }

        boolean wasRequested() {
            return resolver.hasAskedAnybody() || isSearchedFor();
        }
    }

    /**
     * Creates the table of one replica.
     *
     * @param pending returns the transaction of the mempool that has a name
     */
    public Fetcher(
            Consensus consensus,
            Neighbours peers,
            PeerLimits limits,
            Network network,
            BlockVerifier verifier,
            Function<Hash, Optional<Transaction>> pending,
            HeuristicFilter filter) {
        this.consensus = consensus;
        this.peers = peers;
        this.limits = limits;
        this.network = network;
        this.verifier = verifier;
        this.pending = pending;
        this.filter = filter;
    }

    // ---- the table

    private void derive() {
        ConsensusState state = consensus.state();
        Map<String, Need> needs = new TreeMap<>();
        consensus.needs(peers.isAnyBeyond(state.round())).forEach(need -> needs.putIfAbsent(need.name(), need));
        needs.keySet().forEach(name -> table.computeIfAbsent(name, first -> new Row()));
        table.forEach((name, row) -> {
            row.needed = Optional.ofNullable(needs.get(name))
                    .map(need -> new Needed(
                            need, row.needed.map(Needed::search).orElseGet(() -> new Search(limits, network))));
            row.rebuilder = row.rebuilder.filter(
                    rebuilder -> rebuilder.round().isAfter(state.finalized()) && !state.holds(rebuilder.block()));
        });
        table.values().removeIf(row -> row.needed.isEmpty() && row.rebuilder.isEmpty());
    }

    private Optional<Row> row(BlockId block) {
        return Optional.ofNullable(table.get(Need.nameOf(block)));
    }

    /** Brings the table up to date, and sends the requests that wait for no tick. The replica calls this at the end of each step. */
    public void endStep() {
        derive();
        for (Row row : table.values()) {
            if (!row.isSearchedFor()
                    && !row.isBeingRebuilt()
                    && row.needed
                            .filter(needed -> row.resolver.isDue(needed.need()))
                            .isPresent()) {
                guess(row, Optional.empty());
            }
        }
    }

    /** Counts a tick of the repair timer, and makes the attempts of the searches that are due. */
    public void onTick() {
        derive();
        ConsensusState state = consensus.state();
        Duration delta = state.parameters().delta();
        ValidatorSet set = state.epoch().set();
        List<PeerId> validators = new ArrayList<>();
        List<PeerId> others = new ArrayList<>();
        peers.all().forEach(peer -> (peers.validator(peer, set).isPresent() ? validators : others).add(peer));
        for (Row row : table.values()) {
            row.needed.ifPresent(needed -> {
                needed.search().onTick(needed.need(), validators, others, delta, set.size());
                row.resolver.onTick();
            });
        }
    }

    /** Returns whether nothing was needed at the end of the step. */
    public boolean isIdle() {
        return table.values().stream().allMatch(row -> row.needed.isEmpty());
    }

    /** Returns whether a block is missing and wanted now. The replica accepts no other blocks by id. */
    public boolean expects(BlockId block) {
        derive();
        return expected(block);
    }

    /** Returns the same as of the end of the step, which is cheaper. */
    public boolean expected(BlockId block) {
        return row(block).isPresent();
    }

    /** Returns the blocks that have been needed for Delta, with the parties that their searches have asked. */
    public List<MissingBlock> missingBlocks() {
        List<MissingBlock> missing = new ArrayList<>();
        for (Row row : table.values()) {
            if (row.isSearchedFor() && row.needed.orElseThrow().need() instanceof Need.OfBlock need) {
                missing.add(MissingBlock.of(
                        Optional.of(need.block()),
                        row.needed.orElseThrow().search().asked()));
            }
        }
        return missing;
    }

    // ---- consensus.md, Resolver

    /** Asks the given peer, or else the one that the resolver names. */
    private void guess(Row row, Optional<PeerId> likely) {
        if (row.needed.isEmpty()) {
            return;
        }
        Need need = row.needed.get().need();
        ConsensusState state = consensus.state();
        // Validators begin with different peers, and with others in each view.
        List<PeerId> all = new ArrayList<>(peers.all());
        Collections.rotate(
                all,
                state.self().map(ValidatorIndex::number).orElse(0)
                        + (int) state.round().view().number());
        Optional<PeerId> chosen = likely.or(() -> row.resolver.choose(
                need, all, peer -> peers.validator(peer, state.epoch().set())));
        chosen.ifPresent(row.resolver::onAsked);
        chosen.flatMap(filter::route).ifPresent(peer -> {
            // The leader's compact proposal may only be late, and this replica then holds most of its transactions.
            network.send(
                    peer,
                    need instanceof Need.OfBlock block && !row.hasFailed
                            ? Message.BlockRequest.ofCompact(block.block())
                            : need.request());
        });
    }

    /**
     * Notes the peer that has sent a block which consensus has just taken. If the block had to be requested and its parent is
     * missing too, that peer is asked for the parent at once, because no proposal with it is on its way.
     */
    public void onSupplied(PeerId from, Block block) {
        if (row(block.id()).filter(Row::wasRequested).isPresent()) {
            derive();
            row(block.header().parent())
                    .filter(parent -> !parent.wasRequested() && !parent.isBeingRebuilt())
                    .ifPresent(parent -> guess(parent, Optional.of(from)));
        }
    }

    // ---- consensus.md, Compact proposals

    /**
     * Handles a proposal whose vote is verified, and whose names match its header. Each sender is served once, at its own cost, so
     * that none can keep another's copy from being used.
     *
     * @param received transactions that have arrived, and may not be in the mempool yet
     */
    public void onCompactProposal(PeerId from, Message.CompactProposal proposal, List<Transaction> received) {
        // The leader of another round may have named this block first. Its names are the same, but it need not answer.
        Optional<Row> found = row(proposal.block())
                .filter(row -> row.rebuilder.isPresent())
                .or(() -> rebuiltIn(proposal.round()))
                .or(() -> beginRebuilding(proposal));
        if (found.isEmpty() || !found.get().rebuilder.orElseThrow().block().equals(proposal.block())) {
            onUnusableNames(from, proposal.block());
            return;
        }
        Row row = found.get();
        BlockRebuilder rebuilder = row.rebuilder.orElseThrow();
        if (row.senders.contains(from)) {
            return;
        }
        add(row, received);
        row.senders.add(from);
        if (rebuilder.isComplete()) {
            verify(row, List.of(from));
            return;
        }
        // The peers that were asked for the names would all send the same transactions.
        boolean asks = !row.hasFailed && (row.senders.size() == 1 || !row.resolver.hasAsked(from));
        if (filter.decide(Heuristic.COMPACT_PROPOSALS, asks)) {
            network.send(from, rebuilder.request());
        }
    }

    private List<Row> rebuilding() {
        return table.values().stream().filter(row -> row.rebuilder.isPresent()).toList();
    }

    private static Round roundOf(Row row) {
        return row.rebuilder.orElseThrow().round();
    }

    private Optional<Row> rebuiltIn(Round round) {
        return rebuilding().stream().filter(row -> roundOf(row).equals(round)).findFirst();
    }

    /** Returns nothing if later rounds have all the room. */
    private Optional<Row> beginRebuilding(Message.CompactProposal proposal) {
        Row row = table.computeIfAbsent(Need.nameOf(proposal.block()), first -> new Row());
        row.rebuilder = Optional.of(new BlockRebuilder(proposal, pending));
        row.senders.clear();
        if (rebuilding().size() > MAX_REBUILT_ROUNDS) {
            Row earliest = Collections.min(rebuilding(), Comparator.comparing(Fetcher::roundOf));
            earliest.rebuilder = Optional.empty();
            fail(earliest);
        }
        return rebuiltIn(proposal.round());
    }

    /** Handles a compact proposal from which no block is rebuilt. If it was requested, the whole block is requested instead. */
    public void onUnusableNames(PeerId from, BlockId block) {
        row(block)
                .filter(row -> row.rebuilder.isEmpty() && row.resolver.hasAsked(from))
                .ifPresent(this::fail);
    }

    /** Handles the answer to a request for transactions. If it leaves the block incomplete, the whole block is requested. */
    public void onAnswer(Message.BlockTransactions answer) {
        row(answer.block()).filter(row -> row.rebuilder.isPresent()).ifPresent(row -> {
            add(row, answer.transactions());
            if (!row.rebuilder.orElseThrow().isComplete()) {
                fail(row);
            }
        });
    }

    /** Handles transactions that gossip has delivered, which may be faster than the answer. */
    public void onTransactions(List<Transaction> transactions) {
        rebuilding().forEach(row -> add(row, transactions));
    }

    private void add(Row row, List<Transaction> transactions) {
        BlockRebuilder rebuilder = row.rebuilder.orElseThrow();
        if (!rebuilder.isComplete()) {
            transactions.forEach(rebuilder::add);
            if (rebuilder.isComplete() && !row.senders.isEmpty()) {
                verify(row, row.senders);
            }
        }
    }

    private void verify(Row row, Collection<PeerId> senders) {
        Optional<Message> whole = row.rebuilder.orElseThrow().whole();
        if (whole.isEmpty()) {
            fail(row);
        } else if (filter.decide(Heuristic.COMPACT_PROPOSALS, true)) {
            senders.forEach(sender -> verifier.verify(sender, whole.get()));
        }
    }

    private void fail(Row row) {
        if (!row.hasFailed) {
            row.hasFailed = true;
            guess(row, Optional.empty());
        }
    }

    /** Returns whether a block is being rebuilt. */
    public boolean isRebuilding() {
        return !filter.decide(
                Heuristic.COMPACT_PROPOSALS, table.values().stream().noneMatch(Row::isBeingRebuilt));
    }

    /** Returns whether a block was being rebuilt, so that its leader's vote has gone ahead. Call this before consensus takes the block. */
    public boolean wasRebuilt(BlockId block) {
        return !consensus.state().holds(block)
                && row(block).filter(row -> row.rebuilder.isPresent()).isPresent();
    }
}
