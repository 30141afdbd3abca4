/** The keys of private logs, and what is derived from them (private-logs.md, Keys). */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.log.secrets;
