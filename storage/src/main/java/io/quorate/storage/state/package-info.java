/**
 * The application state. The newest changes are layers in memory, which are written in checkpoints.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.state;
