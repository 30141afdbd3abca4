package io.quorate.network.p2p.admission;

import java.util.Optional;

/** Whose a connection is, and so whose share of the node's resources it uses. */
public sealed interface Principal {
    Principal OPERATOR = new Operator();
    Principal PUBLIC = new Public();

    /** The name of the member; empty for any other principal. */
    Optional<String> member();

    /** A node that proved a member's node key or consensus key. */
    record Member(String name) implements Principal {
        @Override
        public Optional<String> member() {
            return Optional.of(name);
        }
    }

    /** A node of no member that the operator named: a bootnode, a reserved node, or one added while the node runs. */
    record Operator() implements Principal {
        @Override
        public Optional<String> member() {
            return Optional.empty();
        }
    }

    /** Any other node. Anybody can create any number of these. */
    record Public() implements Principal {
        @Override
        public Optional<String> member() {
            return Optional.empty();
        }
    }
}
