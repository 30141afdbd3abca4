/**
 * The health of the node and of the validators that it sees, and the recent views.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.health;
