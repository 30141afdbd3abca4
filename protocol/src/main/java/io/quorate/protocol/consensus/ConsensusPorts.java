package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Observer;
import java.util.function.LongSupplier;

/**
 * All that consensus knows of the replica around it.
 *
 * @param observer gets the reports
 * @param application must be a {@link GuardedApplication}
 * @param nanos a monotonic clock, which advances during a step
 */
public record ConsensusPorts(
        Effects effects,
        Queries queries,
        TransactionSource transactions,
        Observer observer,
        Application application,
        HeuristicFilter filter,
        LongSupplier nanos) {}
