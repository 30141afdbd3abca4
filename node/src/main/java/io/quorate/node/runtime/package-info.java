/**
 * Runs a node: {@link io.quorate.node.runtime.Wiring} creates its subsystems and starts them, and
 * {@link io.quorate.node.runtime.Node} offers them to RPC and dashboard as {@link io.quorate.node.runtime.NodeService}.
 * May depend on the modules below {@code node}, and on every package of {@code node} but
 * {@code daemon}, {@code rpc} and {@code dashboard}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.runtime;
