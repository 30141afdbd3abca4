package io.quorate.chain.staking;

import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.state.Overlay;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * The context of an operation of the chain's own modules. Unlike another module, they may change the whole state.
 *
 * @param sender the sender of the transaction
 * @param events the list that new events are added to; discarded if the transaction fails
 */
public record StakingContext(
        Overlay state,
        ChainRules rules,
        BlockContext block,
        Transaction transaction,
        Sender.Active sender,
        List<Event> events) {
    /**
     * Charges for checks of signatures or keys, before they run: a cache or an early failure does not lower the price.
     */
    public void chargeSignatures(int count) {
        state.meter().charge(rules.signaturePrice(), count);
    }

    public Members members() {
        return new Members(state);
    }

    public MemberRegistry registry() {
        return new MemberRegistry(state, this::emit);
    }

    public void emit(String name, SortedMap<String, String> fields) {
        emit(new Event(name, fields));
    }

    public void emit(Event event) {
        state.meter().charge(event);
        events.add(event);
    }

    /** Runs a change that is undone by itself if it throws. Its work counts either way. */
    public void atomically(Consumer<StakingContext> change) {
        StakingContext inner = new StakingContext(
                new Overlay(state, state.meter()), rules, block, transaction, sender, new ArrayList<>());
        change.accept(inner);
        inner.state.applyTo(state);
        events.addAll(inner.events);
    }
}
