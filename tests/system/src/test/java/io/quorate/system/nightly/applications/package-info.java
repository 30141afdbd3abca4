/** The applications for approvals and ABCI, on real nodes. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.nightly.applications;
