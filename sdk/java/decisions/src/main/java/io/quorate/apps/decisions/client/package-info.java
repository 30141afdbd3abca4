/** What a Java program needs to use decisions: their RPC records, and the meaning of their receipts. */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.decisions.client;
