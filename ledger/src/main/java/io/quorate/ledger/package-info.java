/**
 * The ledger: the application that executes the finalized transactions. See ledger.md.
 *
 * <p>Execution is a pure function of (state, block): no clock, no randomness, no unordered iteration, no storage. It
 * does not depend on networking, disks or consensus views.
 *
 * <pre>
 *   Ledger (the Application)
 *     BlockExecutor              the steps of a block, under its work limit
 *     DecisionUpkeep             runs first in a block: closes overdue decisions, drops pruned votes
 *     TransactionExecutor        applies all operations of a transaction, or none
 *       InstanceRules, ValueRules                one class for each group of operations, with the checks in order
 *       OpeningRules, VoteRules, SecretBallotRules
 *       StakingRules, GrantRules, EvidenceRules
 *         decisions, instances, values, accounts, validators, window     the entries and their storage
 *           state                                             overlay, key space, sparse Merkle tree
 *             work                                            prices and the meter
 *     EpochEnd                   runs last in an epoch's last block: scores and the next validator set
 *   LedgerQueries                                read access to the same entries
 * </pre>
 *
 * <p>The encodings of operations, results and failures, and the prices, are part of the chain's format. May depend
 * on protocol's port, types, codec and ingress, and crypto.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.ledger;
