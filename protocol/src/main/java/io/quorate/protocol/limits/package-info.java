/**
 * One tree of limits and one fair scheduler (limits.md, Limits). Whatever a node holds or spends for others counts
 * against a {@link io.quorate.protocol.limits.ResourceScope} and all of its ancestors.
 *
 * <pre>
 *   Resource    what is limited, with the numbers
 *   Capacity    leases what is held; it refuses, or evicts from the largest sibling
 *   Rate        charges for what is spent, and gives the time to wait
 *   FairQueue   lets siblings take turns
 *   Scheduler   a FairQueue that a Capacity bounds and a Rate holds back
 * </pre>
 *
 * <p>Nothing here has a thread or a clock of its own. The node adds real ones, and the simulator adds virtual ones.
 * This package may depend on {@code types}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.limits;
