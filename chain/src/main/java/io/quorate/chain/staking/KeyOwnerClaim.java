package io.quorate.chain.staking;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Receipt;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The claim of a receipt that proves which member a consensus key belongs to. It has two entries: the key's account,
 * and the record of that account, which has the member's name. Each is named by its state key in hexadecimal. A key
 * belongs to one account for ever, so the state of any later block proves it. Pure and thread-safe.
 */
public final class KeyOwnerClaim {
    private static final String KIND = "state";

    private KeyOwnerClaim() {}

    /** Returns the claim for a key; empty if the key belongs to no account. */
    public static Optional<Receipt.Claim> of(StateSnapshot state, PublicKey key) {
        return ConsensusKeys.owner(state, key)
                .map(account -> new Receipt.Entries(List.of(
                        entry(state, ConsensusKeys.keyOf(key)), entry(state, ValidatorAccount.keyOf(account)))));
    }

    private static Receipt.Entry entry(StateSnapshot state, StateKey key) {
        return new Receipt.Entry(KIND, nameOf(key), state.get(key), state.prove(key));
    }

    private static String nameOf(StateKey key) {
        return HexFormat.of().formatHex(key.toBytes());
    }

    /** Returns the state key of an entry of such a claim. A verifier takes this method as its {@code EntryNames}. */
    public static Optional<StateKey> stateKey(String kind, String name) {
        try {
            return kind.equals(KIND) ? Optional.of(StateKey.of(HexFormat.of().parseHex(name))) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the name of a key's member from the claim of a verified receipt; empty if it is about anything else. */
    public static Optional<String> member(Receipt.Claim verified, PublicKey key) {
        if (!(verified instanceof Receipt.Entries claim)) {
            return Optional.empty();
        }
        ReadableState state = wanted -> claim.entries().stream()
                .filter(entry -> entry.name().equals(nameOf(wanted)))
                .findFirst()
                .flatMap(Receipt.Entry::value);
        return ConsensusKeys.owner(state, key)
                .flatMap(account -> ValidatorAccount.find(state, account))
                .map(ValidatorAccount::name)
                .filter(name -> !name.isEmpty());
    }
}
