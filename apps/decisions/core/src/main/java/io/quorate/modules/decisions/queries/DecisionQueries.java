package io.quorate.modules.decisions.queries;

import io.quorate.chain.members.Members;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.ballots.SealedBallot;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Opening;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.Rules;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads decisions from a state. As thread-safe as the state. Each call reads a bounded number of
 * entries. Malformed names are not found; they cause no exception.
 */
public record DecisionQueries(ReadableState state) {
    /** Maximum number of entries in a page. */
    public static final int MAX_PAGE = 100;

    /**
     * A decision at a block time.
     *
     * @param status the status at that time, even if no block has closed the decision yet
     * @param voteCount number of counted votes: cast, or revealed
     * @param votes the counted votes in ledger order, in a secret ballot in the order of commitments; empty after
     *     pruning
     * @param sealedBallots the commitments of a secret ballot, revealed or not, in order; empty after pruning
     * @param electors the listed instances with their weights; empty for an open electorate and after pruning
     * @param tally the weight behind each value, in the order of {@code votes}
     * @param result the decided value, if there is one
     * @param closing the block that closed the decision, if one has
     * @param pruned whether the votes were dropped
     */
    public record DecisionView(
            String topic,
            Decision.Status status,
            Rules rules,
            Opening opening,
            int voteCount,
            List<Ballot> votes,
            List<SealedBallot> sealedBallots,
            List<Elector> electors,
            List<Tally> tally,
            Optional<String> result,
            Optional<Decision.Closing> closing,
            boolean pruned) {
        public DecisionView {
            votes = List.copyOf(votes);
            sealedBallots = List.copyOf(sealedBallots);
            electors = List.copyOf(electors);
            tally = List.copyOf(tally);
        }
    }

    /** The weight behind a value. */
    public record Tally(String value, long weight) {}

    /** A decision at a block time, without its votes, for lists. */
    public record DecisionSummary(
            String topic,
            Decision.Status status,
            Rules rules,
            Opening opening,
            int voteCount,
            Optional<String> result,
            Optional<Decision.Closing> closing,
            boolean pruned) {
        public static DecisionSummary of(Decision decision, BlockTime now) {
            return new DecisionSummary(
                    decision.topic(),
                    decision.status(now),
                    decision.rules(),
                    decision.opening(),
                    decision.voteCount(),
                    decision.result(now),
                    decision.closing(),
                    decision.pruned());
        }
    }

    /**
     * The decision on a topic.
     *
     * @param now the time of the state's last block or later; deadlines up to this time have passed
     */
    public Optional<DecisionView> decision(String topic, BlockTime now) {
        return Decisions.find(tables(), topic).map(decision -> view(decision, now));
    }

    /** What a member holds, with all its keys. */
    public Usage usage(String member) {
        QuorumProto.Usage quorum = tables().getOrDefault(QuorumTables.USAGE, member);
        KvProto.Usage values = tables().getOrDefault(KvModule.USAGE, member);
        return new Usage(quorum.getOpenDecisions(), values.getKeys(), quorum.getBytes() + values.getBytes());
    }

    public Summary summary() {
        QuorumProto.Totals totals = tables().getOrDefault(QuorumTables.TOTALS, "");
        long keys = tables().getOrDefault(KvModule.TOTALS, "").getKeys();
        long instances = new Members(state)
                .all().stream()
                        .filter(member -> !member.getExpelled())
                        .mapToLong(member -> member.getInstanceKeys().getActive())
                        .sum();
        return new Summary(totals.getDecisions(), totals.getDecided(), instances, keys);
    }

    /**
     * Decisions from the latest opened to the oldest.
     *
     * @param now as in {@link #decision}
     * @param skip number of entries to skip
     * @param limit maximum number of entries, capped at {@link #MAX_PAGE}
     * @throws IllegalArgumentException if one is negative
     */
    public List<DecisionSummary> latestDecisions(BlockTime now, long skip, int limit) {
        requirePage(skip, limit);
        List<DecisionSummary> page = new ArrayList<>();
        long number = tables().getOrDefault(QuorumTables.TOTALS, "").getDecisions() - 1 - skip;
        for (; number >= 0 && page.size() < Math.min(limit, MAX_PAGE); number--) {
            page.add(Decisions.at(tables(), number)
                    .map(decision -> DecisionSummary.of(decision, now))
                    .orElseThrow(() -> new IllegalStateException("a decision of the order is missing")));
        }
        return page;
    }

    private static void requirePage(long skip, int limit) {
        if (skip < 0 || limit < 0) {
            throw new IllegalArgumentException("a page skips and holds no fewer than 0 entries");
        }
    }

    /** Key of a decision's entry, for proofs. {@link Decision#fromBytes} decodes it. */
    public static StateKey decisionKey(String topic) {
        return TableKeys.of(QuorumTables.DECISIONS, topic);
    }

    private DecisionView view(Decision decision, BlockTime now) {
        List<QuorumProto.Ballot> ballots = Decisions.ballots(tables(), decision);
        List<SealedBallot> sealed = decision.rules().isSecret()
                ? ballots.stream().map(SealedBallot::of).toList()
                : List.of();
        List<Ballot> votes =
                ballots.stream().flatMap(ballot -> Ballot.of(ballot).stream()).toList();
        Map<String, Long> weights = new LinkedHashMap<>();
        votes.forEach(vote -> weights.merge(vote.value(), vote.weight(), Math::addExact));
        List<Tally> tally = new ArrayList<>();
        weights.forEach((value, weight) -> tally.add(new Tally(value, weight)));
        return new DecisionView(
                decision.topic(),
                decision.status(now),
                decision.rules(),
                decision.opening(),
                decision.voteCount(),
                votes,
                sealed,
                Decisions.electors(tables(), decision),
                tally,
                decision.result(now),
                decision.closing(),
                decision.pruned());
    }

    private StateReader tables() {
        return new TableReader(state);
    }
}
