/**
 * The Prometheus metrics and their HTTP server. Each metric has a help text and its unit in its name, and the number
 * of values of each label is bounded. Observers run on the replica's thread, so each event must be cheap.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.metrics;
