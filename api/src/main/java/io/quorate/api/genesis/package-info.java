/**
 * Genesis files, which specify a chain. Files are validated completely when they are read. May depend on protocol,
 * crypto and Jackson.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.genesis;
