package io.quorate.ledger;

import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.Grant;
import io.quorate.chain.staking.Slash;
import io.quorate.chain.staking.SlashRecords;
import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.state.Bytes;
import io.quorate.chain.state.StateTree;
import io.quorate.chain.window.Absence;
import io.quorate.chain.window.Periods;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.accounts.Summary;
import io.quorate.ledger.accounts.Usage;
import io.quorate.ledger.decisions.Ballot;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.Decisions;
import io.quorate.ledger.decisions.Elector;
import io.quorate.ledger.decisions.Opening;
import io.quorate.ledger.decisions.Rules;
import io.quorate.ledger.decisions.SealedBallot;
import io.quorate.ledger.instances.Instance;
import io.quorate.ledger.values.StoredValue;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Reads decisions, instances, values and validators from a state. As thread-safe as the state. Each call reads a
 * bounded number of entries, except {@link #absence}. Malformed names are not found; they cause no exception.
 */
public record LedgerQueries(ReadableState state) {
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
            boolean pruned) {}

    /** A registered instance: its key, and where and by which transaction it was registered. */
    public record InstanceView(String id, PublicKey publicKey, Height height, TransactionId transaction) {}

    /** A value of the store: its owner, and where it was last written. */
    public record ValueView(String key, Bytes value, PublicKey owner, Height height) {}

    /**
     * The decision on a topic.
     *
     * @param now the time of the state's last block or later; deadlines up to this time have passed
     */
    public Optional<DecisionView> decision(String topic, BlockTime now) {
        return ifWellFormed(() -> Texts.topic(topic))
                .flatMap(name -> Decisions.find(state, name))
                .map(decision -> view(decision, now));
    }

    public Optional<InstanceView> instance(String id) {
        return ifWellFormed(() -> Texts.instanceId(id))
                .flatMap(name -> Instance.find(state, name))
                .map(found -> new InstanceView(found.id(), found.key(), found.height(), found.transaction()));
    }

    /** The value of a key of the store. */
    public Optional<ValueView> value(String key) {
        return ifWellFormed(() -> Texts.key(key))
                .flatMap(name -> StoredValue.find(state, name))
                .map(found -> new ValueView(key, found.value(), found.owner(), found.height()));
    }

    public Optional<ValidatorAccount> validator(PublicKey account) {
        return ValidatorAccount.find(state, account);
    }

    /** The account that a consensus key belongs to, also after it was rotated away. */
    public Optional<ValidatorAccount> validatorOf(PublicKey consensusKey) {
        return ConsensusKeys.owner(state, consensusKey).map(account -> ValidatorAccount.get(state, account));
    }

    /**
     * The epoch in which the waiting change of an account begins, as the activation queue stands now. Contains no
     * changes that begin in the far future.
     */
    public SortedMap<PublicKey, Epoch> pendingChanges() {
        return ActivationForecast.of(state);
    }

    /** The grant of stake with this id, if a validator has signed it. */
    public Optional<Grant> grant(Bytes id) {
        return Grant.find(state, id);
    }

    /** Sums over all accounts with stake. */
    public StakeTotals stakeTotals() {
        return StakeTotals.of(state);
    }

    /**
     * All accounts with stake, validators or not, in the order of their creation.
     *
     * @param skip number of accounts to skip
     * @param limit maximum number of entries, capped at {@link #MAX_PAGE}
     * @throws IllegalArgumentException if one is negative
     */
    public List<ValidatorAccount> validators(long skip, int limit) {
        requirePage(skip, limit);
        List<ValidatorAccount> page = new ArrayList<>();
        for (long number = skip; page.size() < Math.min(limit, MAX_PAGE); number++) {
            Optional<ValidatorAccount> account = StakeTotals.accountAt(state, number);
            if (account.isEmpty()) {
                break;
            }
            page.add(account.get());
        }
        return page;
    }

    public long slashCount() {
        return SlashRecords.count(state);
    }

    /**
     * Penalties from the latest to the oldest.
     *
     * @param skip number of entries to skip
     * @param limit maximum number of entries, capped at {@link #MAX_PAGE}
     * @throws IllegalArgumentException if one is negative
     */
    public List<Slash> slashes(long skip, int limit) {
        requirePage(skip, limit);
        List<Slash> page = new ArrayList<>();
        long number = slashCount() - 1 - skip;
        for (; number >= 0 && page.size() < Math.min(limit, MAX_PAGE); number--) {
            page.add(SlashRecords.at(state, number)
                    .orElseThrow(() -> new IllegalStateException("a penalty of the order is missing")));
        }
        return page;
    }

    public Usage usage(PublicKey sender) {
        return Usage.of(state, sender);
    }

    public Summary summary() {
        return Summary.of(state);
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
        long number = summary().decisions() - 1 - skip;
        for (; number >= 0 && page.size() < Math.min(limit, MAX_PAGE); number--) {
            page.add(Decisions.topicAt(state, number)
                    .flatMap(topic -> Decisions.find(state, topic))
                    .map(decision -> summaryOf(decision, now))
                    .orElseThrow(() -> new IllegalStateException("a decision of the order is missing")));
        }
        return page;
    }

    private static void requirePage(long skip, int limit) {
        if (skip < 0 || limit < 0) {
            throw new IllegalArgumentException("a page skips and holds no fewer than 0 entries");
        }
    }

    /** Proves against the state root in a block's header the value of an entry, or its absence. */
    public SparseMerkleProof prove(StateKey key) {
        return StateTree.prove(state, key);
    }

    /** Key of a decision's entry, for proofs. The entry's bytes are {@link Decision#toBytes()}. */
    public static StateKey decisionKey(String topic) {
        return Decisions.keyOf(topic);
    }

    /** Key of an instance's entry, for proofs. The entry's bytes are {@link Instance#toBytes()}. */
    public static StateKey instanceKey(String id) {
        return Instance.keyOf(id);
    }

    /** Key of the entry of a stored value, for proofs. The entry's bytes are {@link StoredValue#toBytes()}. */
    public static StateKey valueKey(String key) {
        return StoredValue.keyOf(key);
    }

    /**
     * Key of the entry that commits to the recently executed transactions, for proofs. The entry's bytes are {@link
     * Periods#toBytes()}.
     */
    public static StateKey executedKey() {
        return Periods.key();
    }

    /**
     * Proves that a transaction was not executed and never will be. Reads the ids of all transactions executed within
     * about an hour.
     */
    public Absence absence(TransactionId id, BlockTime expiry) {
        return Absence.of(state, id, expiry);
    }

    private DecisionView view(Decision decision, BlockTime now) {
        List<SealedBallot> sealed = Decisions.sealedBallots(state, decision);
        List<Ballot> votes = decision.rules().isSecret()
                ? sealed.stream().flatMap(ballot -> ballot.opened().stream()).toList()
                : Decisions.ballots(state, decision);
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
                Decisions.electors(state, decision),
                tally,
                decision.result(now),
                decision.closing(),
                decision.pruned());
    }

    private static DecisionSummary summaryOf(Decision decision, BlockTime now) {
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

    private static Optional<String> ifWellFormed(Supplier<String> check) {
        try {
            return Optional.of(check.get());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
