/**
 * Runs the adapter's core on a thread, and connects it to the application's socket and to the node's RPC. Users reach
 * it through {@link AdapterService}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.runtime;
