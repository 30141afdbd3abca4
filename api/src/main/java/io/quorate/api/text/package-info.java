/**
 * Parses user input, and formats helpful error messages. May depend on Jackson, and on no other package of this
 * project.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.text;
