/** Receipts as JSON, and the names of the entries that they prove. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.receipt;
