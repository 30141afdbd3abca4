/** Identifies the running build. Depends on nothing. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.version;
