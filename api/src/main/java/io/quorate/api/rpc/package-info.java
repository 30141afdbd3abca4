/** JSON-RPC results as records: a node writes them, and clients and commands read them. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.rpc;
