package io.quorate.chain;

import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.slashing.Slash;
import io.quorate.chain.slashing.SlashRecords;
import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.window.Absence;
import io.quorate.chain.window.Periods;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads validators, penalties and proofs from a state. As thread-safe as the state. Each call reads a bounded number of
 * entries, except {@link #absence}.
 */
public record ChainQueries(ReadableState state) {
    /** Maximum number of entries in a page. */
    public static final int MAX_PAGE = 100;

    /** The account of a key's member, even if the key is revoked. For a key of no member, its own address. */
    public PublicKey accountOf(PublicKey key) {
        Sender sender = new Members(state).sender(key);
        if (sender instanceof Sender.Revoked revoked) {
            return Members.key(revoked.member().getAccount());
        }
        return sender.active()
                .map(active -> Members.key(active.member().getAccount()))
                .orElse(sender.address());
    }

    public Optional<ValidatorAccount> validator(PublicKey account) {
        return ValidatorAccount.find(state, account);
    }

    /** The account that a consensus key belongs to, also after it was rotated away. */
    public Optional<ValidatorAccount> validatorOf(PublicKey consensusKey) {
        return ConsensusKeys.owner(state, consensusKey).map(account -> ValidatorAccount.get(state, account));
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

    private static void requirePage(long skip, int limit) {
        if (skip < 0 || limit < 0) {
            throw new IllegalArgumentException("a page skips and holds no fewer than 0 entries");
        }
    }
}
