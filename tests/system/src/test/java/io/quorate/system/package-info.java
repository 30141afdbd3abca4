/**
 * System tests. They use whole nodes through their ports, commands and files, as operators and applications do. The
 * folder of a test decides its tier: see testing.md, Tiers.
 *
 * <p>Nodes run in the test's own process, in an {@code InProcessCluster} or on a {@code Machine}. A node gets a process
 * of its own, a {@code MemberProcess}, only if the test kills it, signals it, or reads its exit status. Faults under load
 * belong to the test network, in the package {@code harness}. The tests wait
 * for events with long timeouts, and never measure time.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.system;
