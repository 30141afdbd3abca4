/** Collections of bounded size, and the budgets of their memory. */
@org.jspecify.annotations.NullMarked
package io.quorate.node.memory;
