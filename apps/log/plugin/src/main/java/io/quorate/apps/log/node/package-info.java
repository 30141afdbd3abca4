/**
 * What logs add to a node: the methods {@code log.*}, receipts, a subscription topic, metrics and a page. Entries are
 * read from the state and never from blocks. Depends on the node and the client of logs, and on no command.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.log.node;
