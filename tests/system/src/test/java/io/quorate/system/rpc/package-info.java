/** The RPC server and its tokens, as applications and commands use them. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.rpc;
