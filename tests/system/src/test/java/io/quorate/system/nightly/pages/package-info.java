/** Pages of the manual and their examples, followed from end to end. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.nightly.pages;
