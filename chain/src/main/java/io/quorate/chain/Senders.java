package io.quorate.chain;

import io.quorate.chain.members.Balances;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads each sender's key, member and balance once from a state that does not change. These reads are never metered, so
 * no work depends on what is remembered. It is as thread-safe as the state, and holds no lock while it reads.
 */
final class Senders {
    /** Further keys are read each time. */
    private static final int MAX_REMEMBERED = 8_192;

    private final ReadableState state;
    private final Optional<Router> modules;
    private final Map<PublicKey, Found> found = Collections.synchronizedMap(new LinkedHashMap<>());

    private final Map<Payer, Boolean> usedUp = Collections.synchronizedMap(new LinkedHashMap<>());

    /** A sender, and the entries of the state from which it was read. */
    private record Found(Sender sender, List<StateKey> entries) {}

    /** @param modules those in force on the state; empty if this node lacks one */
    Senders(ReadableState state, Optional<Router> modules) {
        this.modules = modules;
        this.state = state;
    }

    /** Returns the modules that were in force when this object was made. */
    Optional<Router> modules() {
        return modules;
    }

    ReadableState state() {
        return state;
    }

    Sender get(PublicKey key) {
        return find(key).sender();
    }

    /** The share that a transaction counts against; empty if its sender is no active key. */
    Optional<Share> share(Transaction transaction) {
        return get(transaction.sender())
                .active()
                .map(key -> new Share(key.member().getName(), kind(transaction)));
    }

    Share.Kind kind(Transaction transaction) {
        return SenderRights.kind(get(transaction.sender()), transaction, modules);
    }

    /** The sender after some changes of this state, which may have revoked it or changed its member. */
    Sender getAfter(Overlay changed, PublicKey key) {
        Found before = find(key);
        for (StateKey entry : before.entries()) {
            if (changed.changes().containsKey(entry)) {
                return new Members(changed).sender(key);
            }
        }
        return before.sender();
    }

    /** See {@link Balances#wasUsedUp}. */
    boolean wasUsedUp(Payer payer) {
        Boolean known = usedUp.get(payer);
        if (known != null) {
            return known;
        }
        boolean read = Balances.wasUsedUp(state, payer);
        usedUp.put(payer, read);
        return read;
    }

    private Found find(PublicKey key) {
        Found known = found.get(key);
        if (known != null) {
            return known;
        }
        List<StateKey> entries = new ArrayList<>();
        Members members = new Members(entry -> {
            entries.add(entry);
            return state.get(entry);
        });
        Found read = new Found(members.sender(key), entries);
        // Anybody can make up unknown keys, and would fill the table with them.
        if (!(read.sender() instanceof Sender.Unknown) && found.size() < MAX_REMEMBERED) {
            found.put(key, read);
        }
        return read;
    }
}
