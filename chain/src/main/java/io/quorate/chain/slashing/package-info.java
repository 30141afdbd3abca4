/** Evidence on chain, and the penalties for it. See validators.md, Faults. Depends on {@code staking}. */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.slashing;
