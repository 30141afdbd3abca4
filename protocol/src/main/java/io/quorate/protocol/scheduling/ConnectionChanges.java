package io.quorate.protocol.scheduling;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The difference between the connections that are open and those that the replica knows. It is bounded by the number
 * of both, however often peers connect, so no change has to be dropped. Not thread-safe.
 */
final class ConnectionChanges {

    private final Set<PeerId> known = new TreeSet<>();
    private final Map<PeerId, Opened> opened = new TreeMap<>();
    private final List<Input> closed = new ArrayList<>();

    private record Opened(Input.Connected input, Runnable cancelTurn) {}

    /** Notes a new connection, with the action that takes its turn out of the queue. */
    void connected(Input.Connected input, Runnable cancelTurn) {
        removeOpened(input.peer());
        opened.put(input.peer(), new Opened(input, cancelTurn));
    }

    void disconnected(Input.Disconnected input) {
        removeOpened(input.peer());
        if (known.remove(input.peer())) {
            closed.add(input);
        }
    }

    boolean hasClosed() {
        return !closed.isEmpty();
    }

    /** Moves the ends of known connections to {@code inputs}. */
    void takeClosed(List<Input> inputs) {
        inputs.addAll(closed);
        closed.clear();
    }

    /** Removes a peer's new connection. The replica must get it after the ends of all earlier ones. */
    Optional<Input.Connected> takeOpened(PeerId peer) {
        Optional<Input.Connected> input = removeOpened(peer);
        input.ifPresent(connected -> known.add(peer));
        return input;
    }

    private Optional<Input.Connected> removeOpened(PeerId peer) {
        Optional<Opened> waiting = Optional.ofNullable(opened.remove(peer));
        waiting.ifPresent(one -> one.cancelTurn().run());
        return waiting.map(Opened::input);
    }
}
