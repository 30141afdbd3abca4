/**
 * The state of validators: accounts with stake and score, the queue of pending set changes, past validator sets, grants
 * and penalties. See validators.md.
 *
 * <pre>
 *   ValidatorAccount, ConsensusKeys, StakeTotals    accounts, the owners of consensus keys, total stake
 *   ActivationQueue, Production                     changes that wait for the epoch's end; blocks per proposer
 *   PastSets                                        the validator sets of the evidence window
 *   Grant, Slash, SlashRecords                      stake granted by the validators, and stake slashed
 * </pre>
 *
 * <p>The rules for changes are in the parent package. Depends on {@code state}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.staking;
