/**
 * Reduces the work done for untrusted peers and clients while blocks are late or the disk is nearly full.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.limits;
