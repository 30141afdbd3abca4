/** The module "kv": a key-value store in which the first writer of a key owns it. */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.values;
