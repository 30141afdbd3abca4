package io.quorate.simulator.check;

/**
 * What is checked in every run. Most invariants hold while the Byzantine power is below a third. See consensus.md,
 * Safety.
 */
public enum Invariant implements CheckedProperty {
    /** No two blocks are final at one height. */
    AGREEMENT("two blocks are final at one height", true),
    /** No view has both a finalization and a nullification, or notarizations of two blocks. */
    EXCLUSION("certificates of one view contradict each other", true),
    /** The signers of each certificate have two thirds of the power. */
    QUORUM("a certificate lacks a quorum", true),
    /** Each finalized transaction was submitted, is valid, and is executed once. */
    VALIDITY("an invalid block or transaction was finalized", true),
    /** An honest validator signs at most one notarize subject in a round. */
    H1_ONE_NOTARIZE("H1: an honest validator signed two notarize votes in a round", true),
    /** An honest validator signs at most one finalize subject in a round. */
    H2_ONE_FINALIZE("H2: an honest validator signed two finalize votes in a round", true),
    /** An honest validator never signs both a nullify and a finalize in a round. */
    H3_NULLIFY_OR_FINALIZE("H3: an honest validator both nullified and finalized a round", true),
    /** An honest validator notarizes only on a certified parent view, and only if all views since are nullified. */
    H4_JUSTIFIED_PARENT("H4: an honest validator voted for a block whose parent is not justified", true),
    /** An honest validator signs a finalize only for a notarized subject. */
    H5_FINALIZE_NOTARIZED("H5: an honest validator finalized a block that is not notarized", true),
    /** An honest validator notarizes no child of the epoch's last block. */
    H6_NO_CHILD_OF_LAST_BLOCK("H6: an honest validator voted for a child of an epoch's last block", true),
    /**
     * An honest validator does not come close to breaking H1 to H3: it wants to sign nothing that its safety rules
     * refuse, does not sign while it lacks a vote that others could report, and signs no notarize after a nullify.
     */
    HONEST_SIGNING("an honest validator disregards its earlier votes", true),
    /** A vote is sent only once it is durable. */
    PERSIST_BEFORE_SEND("a vote was sent before it was durable", true),
    /** A vote is sent only once the certificates and blocks that justify it are durable. */
    DURABLE_PREREQUISITES("a vote was sent before its prerequisites were durable", true),
    /** Finalized and acknowledged data survives crashes. */
    DURABILITY("finalized data was lost", true),
    /** All nodes have the same state at the same height. */
    EQUAL_STATES("equal heights have different states", true),
    /** Every execution of a block on one state has the same result. */
    DETERMINISM("a module is not deterministic", true),
    /** What the test of a module demands of every final state. */
    MODULE_INVARIANT("an invariant of a module does not hold", true),
    /** No honest validator is accused or punished, and no honest node penalizes an honest peer. */
    HONEST_ACCUSED("an honest validator is accused", true),
    /** No honest node bans a validator of its current set. */
    VALIDATOR_BANNED("a node bans a validator by itself", true),
    /** The gossip of an honest node never makes an honest receiver pause reading. */
    READ_PAUSE("gossip makes a node pause reading an honest peer", true),
    /** Between honest nodes on a lasting connection, a requested block is never dropped, and leaves within a bound. */
    ANSWERED("an answer between honest nodes is dropped or late", true),
    /**
     * After a fork, evidence names validators with a third of the power, unless Byzantine validators have two thirds.
     */
    ACCOUNTABLE("the evidence of a fork implicates less than a third of the power", true),
    /**
     * A validator is punished at most once for each epoch and kind of fault, and by no more than that epoch's share.
     */
    PUNISHED_ONCE("a validator's penalties exceed their cap", true),
    /** Evidence that one honest validator holds reaches all others. */
    EVIDENCE_SPREADS("evidence did not reach an honest validator", false),
    /** Each proven fault is punished. */
    PUNISHED("a proven fault is not punished", false),
    /** Views and heights only increase. */
    MONOTONICITY("a node's round or height decreased", true),
    /** No collection of a replica exceeds its limit. */
    BOUNDED("a collection grew beyond its bound", true),
    /** A node checks no signatures of expired transactions, and of few proposals in a round. */
    CHEAP_CHECKS_FIRST("a node verified transactions that it cannot use", true),
    /** The operations on the key-value store are linearizable. */
    LINEARIZABLE("the key-value history is not linearizable", true),
    /** Only its owner or a quorum changes a member, and only keys of members write. */
    OWNERSHIP("something of a member was changed without it or a quorum", true),
    /** A member's transactions are final only while it has not made the nodes store more than its budget. */
    STORAGE_BUDGET("a member exceeded its storage budget", true),
    /** Each node runs an epoch by the parameters that the chain names for it, and stops at an upgrade that it lacks. */
    EPOCH_RULES("a node does not follow the rules of its epoch", true),
    /** What the honest members approve is executed, and takes effect. */
    GOVERNANCE("a decision of the members does not take effect", false),
    /** Proposals of honest leaders are valid. */
    HONEST_PROPOSAL("an honest proposal is found invalid", true),
    /** An honest replica never stops with an error. */
    RUNNING("an honest replica stopped", true),
    /** A node sends its votes again after a restart, and its nullify vote again while the view does not end. */
    RETRANSMISSION("a required retransmission is missing", false),
    /** On a healthy network all nodes enter a view soon after the first one. */
    PROPAGATION("certificates or blocks propagate too slowly", false),
    /** On a healthy network of honest nodes no view is skipped while its leader is up. */
    NO_SPURIOUS_TIMEOUT("a view was nullified on a healthy network", false),
    /** Whatever Byzantine validators do, a write that an honest node has accepted is final within the stated bound. */
    TIMELY_FINALITY("an honest transaction takes too long", false),
    /** No honest validator's view timer is much longer than the slowest step needs, or than that of another. */
    SHORT_TIMERS("the view timers of honest validators are too long, or differ", false),
    /** An honest node that is behind gains on the chain. */
    CATCH_UP("an honest node does not catch up", false),
    /** A node refuses few writes that the network has room for. */
    NO_FALSE_OVERLOAD("a node refuses writes without an overload", false),
    /** An honest validator loses reputation only in an epoch in which it has lost a view. */
    REPUTATION("an honest validator loses reputation without a lost view", false),
    /** However many views an honest validator loses, it stays in the set, and keeps a tenth of its weight. */
    SEAT("an honest validator loses its seat or its turns", false),
    /** After the network heals, new blocks become final. */
    LIVENESS("finality does not resume after the network healed", false);

    private final String text;
    private final boolean safety;

    Invariant(String text, boolean safety) {
        this.text = text;
        this.safety = safety;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public boolean isSafety() {
        return safety;
    }
}
