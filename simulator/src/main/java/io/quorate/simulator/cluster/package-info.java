/**
 * Runs a whole cluster in one thread: the node's own replica for each validator, on simulated time, network, disks and
 * clients.
 *
 * <pre>
 *   Run                the phases of a run, and the final checks
 *     World            event queue, network, checker, nodes
 *       Topology       which nodes are connected
 *       SimulatedNode  a replica with its disk, clock and, if it is faulty, its Byzantine behavior
 *         SimulatedKeys       its consensus keys
 *         DiskChanges    what faults and operators do to its disk
 *         ByzantineRole  its adversaries
 *         CheckedSteps   the steps of its replica, with their checks
 *         VirtualThreads runs the node's queues and its replica on VirtualCores
 *       Clients        simulated clients with their requests and responses
 * </pre>
 *
 * May depend on every package of the simulator but {@code fleet} and {@code report}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.cluster;
