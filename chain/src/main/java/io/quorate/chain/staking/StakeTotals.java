package io.quorate.chain.staking;

import io.quorate.chain.proto.RecordsProto;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateRecords;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.VotingPower;
import java.util.Arrays;
import java.util.Optional;

/**
 * The total stake and the number of accounts with stake.
 *
 * @param stake the total stake, inside and outside the validator set. It never exceeds the limit of a voting power, so
 *     no set's total does
 * @param accounts number of accounts that have or had stake
 */
public record StakeTotals(VotingPower stake, long accounts) {

    private static final StateKey KEY = Space.STAKE_TOTALS.key();

    public static StakeTotals of(ReadableState state) {
        RecordsProto.StakeTotals stored =
                StateRecords.getOrDefault(state, KEY, RecordsProto.StakeTotals.getDefaultInstance());
        return new StakeTotals(new VotingPower(stored.getStake()), stored.getAccounts());
    }

    public static void open(Overlay overlay, ValidatorAccount account) {
        StakeTotals now = of(overlay);
        overlay.put(orderKey(now.accounts), account.account().toBytes());
        new StakeTotals(now.stake.plus(account.stake()), now.accounts + 1).store(overlay);
        account.store(overlay);
    }

    /** Recreates the position of an account in the order of creation, from the account's key in the state. */
    public static void restore(Overlay overlay, long number, StateKey account) {
        byte[] key = account.toBytes();
        overlay.put(orderKey(number), Arrays.copyOfRange(key, 1, key.length));
    }

    /** Changes the total stake by a positive or negative amount. */
    public static void add(Overlay overlay, long difference) {
        StakeTotals now = of(overlay);
        new StakeTotals(new VotingPower(Math.addExact(now.stake.units(), difference)), now.accounts).store(overlay);
    }

    /** The account with this number in the order of creation, from 0. */
    public static Optional<ValidatorAccount> accountAt(ReadableState state, long number) {
        return state.get(orderKey(number)).map(key -> ValidatorAccount.get(state, PublicKey.of(key)));
    }

    private void store(Overlay overlay) {
        StateRecords.put(
                overlay,
                KEY,
                RecordsProto.StakeTotals.newBuilder().setStake(stake.units()).setAccounts(accounts));
    }

    private static StateKey orderKey(long number) {
        return Space.STAKE_ORDER.numbered(number);
    }
}
