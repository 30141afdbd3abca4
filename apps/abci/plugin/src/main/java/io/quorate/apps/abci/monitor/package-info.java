/**
 * What an adapter tells its operator: readiness, findings, metrics and the log. It only observes the adapter, and
 * limits the lines that others can cause.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.monitor;
