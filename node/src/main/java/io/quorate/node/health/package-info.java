/**
 * The health model, and the recent views. {@code ValidatorActivity} and {@code DiskMonitor} measure;
 * {@code HealthMonitor} derives one immutable {@code NodeHealth} from them, and {@code Findings} judges it. Nothing
 * here writes to the log, the metrics or the replica.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.health;
