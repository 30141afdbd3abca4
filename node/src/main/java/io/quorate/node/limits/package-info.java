/**
 * Load shedding: reduces the work done for untrusted peers and clients while blocks are late.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.limits;
