/**
 * The decisions of the ABCI adapter, as docs/spec/adapter.md specifies them. {@link Adapter} is the entry point. The
 * code is deterministic, and runs on one thread: it asks for everything through {@link AdapterEffects}, and each answer
 * is its next step. Depends on Protobuf and hashing, and on nothing of the node.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.core;
