package io.quorate.node.health;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Returns validators' names for display. The name belongs to the validator's account, so it stays the same when the
 * validator rotates its key. An index alone identifies no validator, because sets change. Thread-safe if the sources
 * are.
 */
public final class ValidatorNames implements ValidatorLabels {
    private static final int DIGITS = 8;

    private final Map<PublicKey, String> genesisNames = new TreeMap<>();
    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private final Supplier<ReadableState> state;
    /** The names that were read from the state in this epoch, since reading them for each vote would be slow. */
    private final Map<PublicKey, String> read = new ConcurrentSkipListMap<>();
    /** The last set that was read, as most calls are about the current epoch. */
    private volatile Optional<EpochSet> last = Optional.empty();

    private record EpochSet(Epoch epoch, ValidatorSet set) {}

    /**
     * Creates the names of a chain.
     *
     * @param sets returns the set of an epoch that has begun
     * @param state the chain's state, which has the names of validators that joined later
     */
    public ValidatorNames(
            Genesis genesis, Function<Epoch, Optional<ValidatorSet>> sets, Supplier<ReadableState> state) {
        this.sets = sets;
        this.state = state;
        genesis.members().forEach(member -> genesisNames.put(member.consensusKey(), member.name()));
    }

    /** The name of the validator at an index of an epoch's set; if the set is unknown, a text with the index. */
    @Override
    public String of(Epoch epoch, ValidatorIndex index) {
        return validator(epoch, index).map(validator -> of(validator.key())).orElse("validator " + index);
    }

    /** The name of the validator with this key; if it has none, the first digits of the key. */
    @Override
    public String of(PublicKey key) {
        return find(key).orElseGet(() -> "validator " + digits(key));
    }

    /** The name of the validator with this key, which it may have rotated away. */
    public Optional<String> find(PublicKey key) {
        String known = read.get(key);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<String> name = accountName(key);
        name.ifPresent(found -> read.put(key, found));
        return name.or(() -> Optional.ofNullable(genesisNames.get(key)));
    }

    /** The name of the key's account. Names are not unique, so all but the oldest account with a name get a suffix. */
    private Optional<String> accountName(PublicKey key) {
        ChainQueries queries = new ChainQueries(state.get());
        return queries.validatorOf(key)
                .filter(account -> !account.name().isEmpty())
                .map(account -> {
                    boolean first = queries.validators(0, ChainQueries.MAX_PAGE).stream()
                            .filter(other -> other.name().equals(account.name()))
                            .map(ValidatorAccount::account)
                            .findFirst()
                            .filter(owner -> !owner.equals(account.account()))
                            .isEmpty();
                    return first ? account.name() : account.name() + " " + digits(account.account());
                });
    }

    private static String digits(PublicKey key) {
        return key.toHex().substring(0, DIGITS);
    }

    private Optional<Validator> validator(Epoch epoch, ValidatorIndex index) {
        return set(epoch).filter(set -> set.contains(index)).map(set -> set.get(index));
    }

    /** The validator set of an epoch, if that epoch has begun. */
    public Optional<ValidatorSet> set(Epoch epoch) {
        Optional<EpochSet> known = last.filter(found -> found.epoch().equals(epoch));
        if (known.isEmpty()) {
            known = sets.apply(epoch).map(set -> new EpochSet(epoch, set));
            if (known.isPresent()) {
                last = known;
                read.clear(); // a validator that left may join again with another name
            }
        }
        return known.map(EpochSet::set);
    }

    /** The names of all validators in a set, in order. */
    public List<String> of(ValidatorSet set) {
        return set.validators().stream().map(validator -> of(validator.key())).toList();
    }
}
