/**
 * The interface by which an application adds methods, settings, metrics and background work to a node. May depend on
 * {@code node.rpc.methods} and on the layers below {@code node.rpc}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.plugin;
