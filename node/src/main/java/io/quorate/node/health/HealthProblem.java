package io.quorate.node.health;

/**
 * Why a node is not healthy, or not ready.
 *
 * @param text one line for the operator
 */
public record HealthProblem(Cause cause, String text) {
    /** What keeps the node from doing its work. */
    public enum Cause {
        /** The validator does not sign; {@link NodeHealth#signing} says why. */
        SIGNING,
        /** The node does not follow the chain; {@link NodeHealth#progress} says why. */
        PROGRESS,
        DAMAGED_DATABASE,
        STOPPING
    }
}
