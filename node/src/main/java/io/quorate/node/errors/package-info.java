/** Errors that the operator has to fix, which the node, the commands and the applications all report. May depend on {@code crypto}. */
@org.jspecify.annotations.NullMarked
package io.quorate.node.errors;
