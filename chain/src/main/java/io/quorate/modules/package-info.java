/**
 * The catalogue of a program's built-in modules. Its subpackages hold their rules: the key-value store is in {@code
 * values}, and the others are in the cores of the applications. They share this prefix because module jars know some of
 * their classes by name (ledger.md, Modules in jars).
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules;
