package io.quorate.simulator.cluster;

import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.OptionalInt;

/**
 * Maps the nodes and validator indexes of a run to node numbers. A node keeps its number in the genesis set even when
 * sets change.
 */
public interface NodeRoles {
    /** The mapping without twins and changes of the set. */
    NodeRoles FIRST = new NodeRoles() {
        @Override
        public int nodeOf(int machine) {
            return machine;
        }

        @Override
        public OptionalInt nodeOf(Epoch epoch, ValidatorIndex index) {
            return OptionalInt.of(index.number());
        }
    };

    /** The node number of a machine: twins are two machines with one node number. */
    int nodeOf(int machine);

    /** The node number of a validator in an epoch's set. Empty if the epoch has not begun or has no such index. */
    OptionalInt nodeOf(Epoch epoch, ValidatorIndex index);
}
