/**
 * The RPC methods of the built-in modules: instances, decisions, ballots and the key-value store. The readers of waiting
 * requests and for notifications are here too. The rest of the node serves any module, and does not depend on {@code modules}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.rpc.builtin;
