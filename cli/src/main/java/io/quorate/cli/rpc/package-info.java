/**
 * The connection to a node's RPC server, its options, and the base class of the commands that use it.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.rpc;
