/** The names of the entries that receipts prove. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.receipt;
