/** Errors and findings on real nodes, whose advice the tests follow. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.remedies;
