/** File operations behind an interface, so that tests can simulate a disk. */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.files;
