/**
 * The node's configuration: genesis files and settings. Settings come from four layers, the later ones win:
 *
 * <pre>
 *   built-in defaults &lt; --config TOML &lt; environment (QUORATE_RPC_PORT) &lt; options (--rpc-port)
 * </pre>
 *
 * <p>Invariants: a setting has one name in all layers; values are checked once, when they are read; all problems are
 * reported together, in one {@link io.quorate.node.errors.OperatorException}; settings contain no secrets.
 *
 * <p>May depend on {@code crypto}, on {@code protocol.types} and on {@code network.p2p} for addresses.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.config;
