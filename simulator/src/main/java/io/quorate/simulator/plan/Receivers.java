package io.quorate.simulator.plan;

/**
 * The validators to which a rule applies. They are named by their roles, so that the rule works in every view.
 *
 * @param isInverted whether it is all validators except those with the role
 */
public record Receivers(Role role, boolean isInverted) {
    /** Every other validator. */
    public static final Receivers ALL = new Receivers(Role.ALL, false);

    /** What a validator is to the attacker. */
    public enum Role {
        ALL("all validators"),
        LEADER("the leader of the view"),
        NEXT_LEADER("the leader of the next view"),
        SECOND_LEADER("the leader of the view after the next"),
        SUCCESSOR("the validator that leads after it"),
        SECOND_SUCCESSOR("the validator that leads two views after it"),
        HALF("the validators with even numbers"),
        QUORUM("the first validators that are a quorum with it"),
        NEARLY_A_QUORUM("the first validators that are just short of a quorum with it"),
        SENDER("the sender"),
        ANYONE("a random validator"),
        ITSELF("its own replica");

        private final String description;

        Role(String description) {
            this.description = description;
        }
    }

    static Receivers read(Words words) {
        boolean isInverted = words.skip("all-but");
        return new Receivers(words.oneOf(Role.values()), isInverted);
    }

    String describe() {
        return (isInverted ? "all but " : "") + role.description;
    }

    @Override
    public String toString() {
        return (isInverted ? "all-but " : "") + Words.of(role);
    }
}
