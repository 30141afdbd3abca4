/** Fixtures that the tests of several folders share: nodes, shells, pages and the programs of other projects. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.support;
