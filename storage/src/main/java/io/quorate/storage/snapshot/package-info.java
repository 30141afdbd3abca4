/**
 * Copies of a whole store: backups, and the staging directory in which a state snapshot is restored.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.snapshot;
