package io.quorate.chain.staking;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.SortedMap;

/**
 * The context of a staking or slashing operation. Unlike a module, it may change the whole state.
 *
 * @param events the list that new events are added to; discarded if the transaction fails
 */
public record StakingContext(
        Overlay state, ChainRules rules, BlockContext block, Transaction transaction, List<Event> events) {
    PublicKey sender() {
        return transaction.sender();
    }

    /** Charges for checks of signatures or keys, before they run: a cache or an early failure does not lower the price. */
    public void chargeSignatures(int count) {
        boolean postQuantum = rules.votes().publicKeyLength() > StakingRules.ACCOUNT_BYTES;
        state.meter().charge(postQuantum ? Price.POST_QUANTUM_SIGNATURE : Price.SIGNATURE, count);
    }

    public void emit(String name, SortedMap<String, String> fields) {
        Event event = new Event(name, fields);
        state.meter().charge(event);
        events.add(event);
    }
}
