/**
 * What approvals add to a node: the methods {@code approvals.*}, the pinned policies, and the log, the metrics and the
 * notifications of requests that wait. May depend on {@code node}, and on the client and the core of approvals.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.approvals.node;
