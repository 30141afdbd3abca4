package io.quorate.chain.state;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateIndex;
import io.quorate.protocol.port.StateKey;

/** Rebuilds the pages of the {@linkplain StateTree state tree} from the entries that they prove. */
public final class TreePages implements StateIndex {
    @Override
    public boolean contains(StateKey key) {
        return Space.TREE_PAGE.isOf(key);
    }

    @Override
    public boolean hasRoot(ReadableState state, Hash root) {
        return StateTree.root(state).equals(root);
    }

    @Override
    public StateChanges complete(ReadableState before, StateChanges changes) {
        Overlay overlay = new Overlay(before);
        changes.forEach(
                (key, value) -> value.ifPresentOrElse(bytes -> overlay.put(key, bytes), () -> overlay.delete(key)));
        StateTree.update(overlay);
        return new StateChanges(overlay.changes());
    }
}
