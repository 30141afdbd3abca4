package io.quorate.simulator.scenario;

/** Two nodes that may connect to each other. */
public record GraphLink(int one, int other) {
    /** Whether this is the link between two nodes, in either direction. */
    public boolean joins(int a, int b) {
        return (one == a && other == b) || (one == b && other == a);
    }

    @Override
    public String toString() {
        return one + "-" + other;
    }
}
