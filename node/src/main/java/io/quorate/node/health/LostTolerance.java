package io.quorate.node.health;

import io.quorate.chain.ChainQueries;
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
 * Detects that the validator set no longer tolerates a Byzantine validator because one was jailed permanently.
 *
 * @param validator the name of that validator
 */
public record LostTolerance(String validator) {
    /** Empty if the set tolerates a fault, or if it tolerated none when the validator was jailed. Reads the store. */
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
                    // A node that began from a later snapshot may lack the set of that epoch.
                    .filter(account -> !Tolerance.of(store.epoch(account.jailed())
                                    .map(EpochStart::set)
                                    .orElseGet(genesis::validators))
                            .toleratesNoByzantineFault())
                    .max(Comparator.comparingLong(account -> account.jailed().number()))
                    .map(account -> new LostTolerance(account.name()));
        });
    }

    Finding finding() {
        return FindingCode.TOLERANCE.found(
                validator
                        + " was removed permanently for conflicting votes, and the chain now tolerates no Byzantine validator",
                "unless quorate status shows one that is about to enter the set, admit a replacement under a new name and with new keys (docs/operate/membership.md, Replace a tombstoned validator)");
    }
}
