/**
 * What a Java program needs to append to logs, to read them, and to verify their receipts. A verifying client returns
 * only entries that a receipt proves. Depends on the general client and the rules of logs, and on nothing of the node.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.log.client;
