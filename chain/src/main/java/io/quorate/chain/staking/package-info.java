/**
 * Stake and the validator set. See validators.md.
 *
 * <pre>
 *   StakingCalls, StakingRules, MemberStake                      the calls and their rules
 *   ValidatorAccount, ConsensusKeys, StakeTotals                 accounts, the owners of consensus keys, stake
 *   ActivationQueue, Production, EpochEnd                        pending changes, blocks per proposer, the next set
 *   PastSets                                                     the validator sets of the evidence window
 * </pre>
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.staking;
