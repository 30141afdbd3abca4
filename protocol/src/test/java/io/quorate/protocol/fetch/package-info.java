/** Unit tests of the search. */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.fetch;
