/** Binds records to Jackson's trees, strictly, and describes them by JSON schemas. Depends on {@code text}. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.json;
