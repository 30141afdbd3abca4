/** Loads modules from jars, and converts their messages to JSON and back. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.module;
