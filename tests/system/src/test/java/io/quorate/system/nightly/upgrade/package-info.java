/** The upgrade of a running network from the previous release. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.nightly.upgrade;
