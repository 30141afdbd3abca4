/** The commands about members and their keys: {@code member}. */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.members;
