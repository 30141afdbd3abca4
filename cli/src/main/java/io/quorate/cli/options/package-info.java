/**
 * Options that several groups of commands share: keys, chain, modules, base path and trusted block.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.options;
