/**
 * Runs a node as a process: starts the node with its RPC and metrics servers, handles signals, prepares
 * Java for the first load, lowers the priority of storage work, and returns memory when the node is idle.
 * May depend on {@code runtime}, {@code rpc}, {@code log}, {@code metrics}, {@code http} and {@code config}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.daemon;
