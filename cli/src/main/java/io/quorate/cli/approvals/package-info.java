/** The commands of those who request an approval and of those who give it. See approvals.md. */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.approvals;
