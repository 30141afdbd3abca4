package io.quorate.simulator.explore;

import io.quorate.simulator.check.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All known states of one honest replica. A replica can't be copied, so the effect of an event is found by running
 * all events of a state again. Each result is computed once and kept.
 *
 * <p>Two sequences of events lead to the same state if everything that can still matter is equal ({@link
 * StateFingerprint}). This assumption is tested: for some states a second sequence is kept, and every event must have
 * the same effect after both.
 */
final class ReplicaStates {
    private final Statements statements;
    private final PossibleInputs possibleInputs;
    private final int number;
    private final int audited;
    private final List<ReplicaState> states = new ArrayList<>();
    private final Map<String, Integer> known = new HashMap<>();
    private final List<List<Transition>> possible = new ArrayList<>();
    private final List<Integer> offered = new ArrayList<>();
    private final Map<Integer, List<ExplorerInput>> otherInputs = new HashMap<>();
    private long plays;
    private long audits;

    /**
     * Creates the states of one honest replica. For one in {@code audited} states a second sequence of events is
     * tried too.
     */
    ReplicaStates(Statements statements, int number, int audited) {
        this.statements = statements;
        this.number = number;
        this.audited = audited;
        this.possibleInputs = new PossibleInputs(statements, number);
        enter(play(List.of()).orElseThrow());
    }

    int number() {
        return number;
    }

    ReplicaState state(int id) {
        return states.get(id);
    }

    int count() {
        return states.size();
    }

    long plays() {
        return plays;
    }

    long audits() {
        return audits;
    }

    private int enter(ReplicaState replicaState) {
        Integer before = known.get(replicaState.text());
        if (before != null) {
            if (before % audited == 0) {
                otherInputs.putIfAbsent(before, replicaState.inputs());
            }
            return before;
        }
        known.put(replicaState.text(), states.size());
        states.add(replicaState);
        possible.add(new ArrayList<>());
        offered.add(0);
        return states.size() - 1;
    }

    /** The events that can happen in a state. The list may grow at its end while it is iterated. */
    List<Transition> edges(int id) {
        List<Transition> edges = possible.get(id);
        ReplicaState replicaState = states.get(id);
        if (edges.isEmpty()) {
            possibleInputs.alone(edges, replicaState);
        }
        for (int subject = offered.get(id); subject < statements.size(); subject++) {
            possibleInputs.offer(edges, replicaState, subject);
        }
        offered.set(id, statements.size());
        return edges;
    }

    /** Follows a transition. Returns the next state or {@link Transition#IMPOSSIBLE}. */
    int follow(int id, Transition transition) {
        if (transition.next == Transition.UNKNOWN) {
            transition.next = after(id, transition.explorerInput);
            if (transition.next >= 0 && transition.explorerInput instanceof ExplorerInput.DieWithin within) {
                possible.get(id)
                        .add(transition.dying(
                                new ExplorerInput.DieWithin(within.first(), within.call() + 1, within.diskRemains())));
            }
        }
        return transition.next;
    }

    private int after(int id, ExplorerInput explorerInput) {
        Optional<ReplicaState> state = play(with(states.get(id).inputs(), explorerInput));
        Optional<ReplicaState> twin = audit(id, explorerInput, state);
        int next = state.map(this::enter).orElse(Transition.IMPOSSIBLE);
        if (explorerInput instanceof ExplorerInput.Mangled mangled) {
            if (next
                    != play(with(states.get(id).inputs(), mangled.vote(statements)))
                            .map(this::enter)
                            .orElseThrow()) {
                throw new AssertionError("replica " + number + " took more than the vote from a wrong body: "
                        + describe(with(states.get(id).inputs(), explorerInput)));
            }
            otherInputs.put(next, twin.or(() -> state).orElseThrow().inputs());
        } else if (statements.explorerBounds.mangled() && next >= 0) {
            // Once the replica has received wrong bodies, all that follows is tried both with and without them.
            twin.ifPresent(other -> otherInputs.putIfAbsent(next, other.inputs()));
        }
        return next;
    }

    /** If a state has a second sequence of events, checks that the next event has the same effect after it. */
    private Optional<ReplicaState> audit(int id, ExplorerInput explorerInput, Optional<ReplicaState> state) {
        List<ExplorerInput> other = otherInputs.get(id);
        if (other == null) {
            return Optional.empty();
        }
        audits++;
        Optional<ReplicaState> twin = play(with(other, explorerInput));
        if (!twin.map(ReplicaState::text).equals(state.map(ReplicaState::text))) {
            throw new IllegalStateException(
                    "two equal states differ after " + explorerInput.describe(statements) + ":\n"
                            + state.map(ReplicaState::text) + "\n"
                            + describe(states.get(id).inputs()) + "\n" + twin.map(ReplicaState::text) + "\n"
                            + describe(other) + "\n both were " + states.get(id).text());
        }
        return twin;
    }

    private static List<ExplorerInput> with(List<ExplorerInput> inputs, ExplorerInput explorerInput) {
        List<ExplorerInput> longer = new ArrayList<>(inputs);
        longer.add(explorerInput);
        return longer;
    }

    private Optional<ReplicaState> play(List<ExplorerInput> inputs) {
        plays++;
        try {
            return new ReplicaPlay(statements, number, inputs).state();
        } catch (Violation | IllegalStateException e) {
            throw new AssertionError("replica " + number + " after " + describe(inputs) + ": " + e.getMessage(), e);
        }
    }

    /** Describes a sequence of events in words. */
    String describe(List<ExplorerInput> inputs) {
        return inputs.stream()
                .map(explorerInput -> explorerInput.describe(statements))
                .toList()
                .toString();
    }
}
