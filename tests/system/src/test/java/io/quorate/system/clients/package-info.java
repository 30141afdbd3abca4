/** The vectors, unit tests and static checks of the client packages for Python, Go and TypeScript. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.clients;
