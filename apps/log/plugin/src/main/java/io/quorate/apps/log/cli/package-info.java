/**
 * The command {@code quorate log}, and what logs add to {@code receipt} and {@code verify}. With a known chain, only
 * proven entries are printed. Depends on the command line of the platform and on the client of logs.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.log.cli;
