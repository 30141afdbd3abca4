package io.quorate.simulator.check;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.types.Height;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.EventQueue;
import java.util.List;
import java.util.Optional;

/** What the checks of a whole cluster may read of it. */
public interface CheckedCluster {
    Scenario scenario();

    Checker checker();

    /** The events of the run. A check that waits for something executes them meanwhile. */
    EventQueue queue();

    /** Whether the run may end early. */
    boolean hasSeenEnough();

    /** The honest nodes that can still run. */
    List<? extends CheckedNode> honest();

    /** The keys of the member that runs a validator. */
    MemberKeys member(int validator);

    /** The number of the validator that has this consensus key. */
    int validator(PublicKey key);

    /** Whether an address is that of an instance key of the simulated clients. */
    boolean isInstance(PublicKey address);

    /** The first commit of a height on any node, even if all nodes have pruned it. */
    Optional<Commit> archived(Height height);
}
