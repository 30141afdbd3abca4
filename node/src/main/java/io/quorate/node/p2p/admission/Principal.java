package io.quorate.node.p2p.admission;

/** Whose a connection is, and so whose share of the node's resources it uses. */
public sealed interface Principal {
    Principal OPERATOR = new Operator();
    Principal PUBLIC = new Public();

    /** A node that proved a member's node key or consensus key. */
    record Member(String name) implements Principal {}

    /** A node of no member that the operator named: a bootnode, a reserved node, or one added while the node runs. */
    record Operator() implements Principal {}

    /** Any other node. Anybody can create any number of these. */
    record Public() implements Principal {}
}
