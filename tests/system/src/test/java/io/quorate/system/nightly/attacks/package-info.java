/** Byzantine validators beside real nodes. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.nightly.attacks;
