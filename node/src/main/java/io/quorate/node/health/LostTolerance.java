package io.quorate.node.health;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Detects that the validator set no longer tolerates a Byzantine validator because one was removed permanently.
 *
 * @param validator the account of that validator
 */
public record LostTolerance(ValidatorAccount validator) {
    /** Empty if the set tolerates a fault, or if it tolerated none when the validator was removed. Reads the store. */
    public static Optional<LostTolerance> find(BlockStore store, Genesis genesis, ValidatorSet current) {
        return BlockStore.ifReadable(() -> find(
                new ChainQueries(store.state()), epoch -> store.epoch(epoch).map(EpochStart::set), genesis, current));
    }

    static Optional<LostTolerance> find(
            ChainQueries queries, Function<Epoch, Optional<ValidatorSet>> sets, Genesis genesis, ValidatorSet current) {
        List<Validator> remaining = current.validators().stream()
                .filter(one -> queries.validatorOf(one.key())
                        .filter(account -> account.status().isJailed())
                        .isEmpty())
                .toList();
        if (!remaining.isEmpty() && toleratesOne(ValidatorSet.of(remaining))) {
            return Optional.empty();
        }
        return all(queries::validators)
                .filter(account ->
                        account.status().isPermanent() && !account.jailed().equals(Epoch.ZERO))
                .filter(account -> lastEpochs(queries, account)
                        .anyMatch(epoch -> sets.apply(epoch)
                                .map(set -> toleratesOne(set) && contains(queries, set, account))
                                // A node that began from a later snapshot may lack the set of that epoch.
                                .orElseGet(() -> account.keys().isPresent() && toleratesOne(genesis.validators()))))
                .max(Comparator.comparingLong(account -> account.jailed().number()))
                .map(LostTolerance::new);
    }

    /**
     * The epoch of the latest jailing, and that of the latest fault. Evidence may become final after the validator has
     * left the set, and then only the second is an epoch in which it was a member.
     */
    private static Stream<Epoch> lastEpochs(ChainQueries queries, ValidatorAccount account) {
        Optional<Epoch> fault = all(queries::slashes)
                .filter(slash -> slash.account().equals(account.account()))
                .findFirst()
                .map(slash -> slash.round().epoch());
        return Stream.concat(Stream.of(account.jailed()), fault.stream());
    }

    private static boolean toleratesOne(ValidatorSet set) {
        return !Tolerance.of(set).toleratesNoByzantineFault();
    }

    private static boolean contains(ChainQueries queries, ValidatorSet set, ValidatorAccount account) {
        return set.validators().stream()
                .flatMap(one -> queries.validatorOf(one.key()).stream())
                .anyMatch(account::equals);
    }

    private static <T> Stream<T> all(BiFunction<Long, Integer, List<T>> pages) {
        return Stream.iterate(0L, skip -> skip + ChainQueries.MAX_PAGE)
                .map(skip -> pages.apply(skip, ChainQueries.MAX_PAGE))
                .takeWhile(page -> !page.isEmpty())
                .flatMap(List::stream);
    }

    Finding finding() {
        return FindingCode.TOLERANCE
                .found(
                        validator.name() + " " + StandingText.of(validator)
                                + ", and the chain now tolerates no Byzantine validator",
                        "unless quorate status shows one that is about to enter the set, admit a replacement under a new name and with new keys (docs/operate/membership.md, Replace a tombstoned validator)")
                .about(validator.name());
    }
}
