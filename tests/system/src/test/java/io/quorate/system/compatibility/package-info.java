/** The base paths, receipts and backups that earlier releases wrote. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.compatibility;
