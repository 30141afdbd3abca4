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
import java.util.stream.Stream;

/**
 * Detects that the validator set no longer tolerates a Byzantine validator because one was removed permanently.
 *
 * @param validator the account of that validator
 */
public record LostTolerance(ValidatorAccount validator) {
    /** Empty if the set tolerates a fault, or if it tolerated none when the validator was removed. Reads the store. */
    public static Optional<LostTolerance> find(BlockStore store, Genesis genesis, ValidatorSet current) {
        return BlockStore.ifReadable(() -> {
            ChainQueries queries = new ChainQueries(store.state());
            List<Validator> remaining = current.validators().stream()
                    .filter(one -> queries.validatorOf(one.key())
                            .filter(account -> account.status().isJailed())
                            .isEmpty())
                    .toList();
            if (!remaining.isEmpty()
                    && !Tolerance.of(ValidatorSet.of(remaining)).toleratesNoByzantineFault()) {
                return Optional.empty();
            }
            return Stream.iterate(0L, skip -> skip + ChainQueries.MAX_PAGE)
                    .map(skip -> queries.validators(skip, ChainQueries.MAX_PAGE))
                    .takeWhile(page -> !page.isEmpty())
                    .flatMap(List::stream)
                    .filter(account ->
                            account.status().isPermanent() && !account.jailed().equals(Epoch.ZERO))
                    .filter(account -> {
                        Optional<ValidatorSet> then =
                                store.epoch(account.jailed()).map(EpochStart::set);
                        // A node that began from a later snapshot may lack the set of that epoch.
                        return !Tolerance.of(then.orElseGet(genesis::validators))
                                        .toleratesNoByzantineFault()
                                && then.map(set -> set.validators().stream()
                                                .flatMap(one -> queries.validatorOf(one.key()).stream())
                                                .anyMatch(account::equals))
                                        .orElse(account.keys().isPresent());
                    })
                    .max(Comparator.comparingLong(account -> account.jailed().number()))
                    .map(LostTolerance::new);
        });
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
