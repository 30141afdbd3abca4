/** File operations behind an interface, so that tests and the simulator can simulate a disk. */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.files;
