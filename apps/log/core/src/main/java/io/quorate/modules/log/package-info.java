/**
 * The module "log": ordered logs whose entries are linked by a running hash (log.md). An index is given out once, and
 * an entry never changes. Depends only on the module interface, the types of the protocol, and crypto.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.log;
