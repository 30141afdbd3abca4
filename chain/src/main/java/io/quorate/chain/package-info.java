/**
 * The chain: executes blocks for consensus, and runs the modules. Execution is a pure function of state and block.
 *
 * <pre>
 *   Chain (the Application)
 *     InclusionRules           which transactions a block may hold
 *     AdmissionRules           which of them a node stores and relays
 *     BlockExecutor            the steps of a block, under its work limit
 *       TransactionExecutor    applies all operations of a transaction, or none
 *         Router               finds the module of an operation, and decodes the call
 *           ModuleHost         the only caller of a module's code: turns whatever it does into a result or a failure
 *           staking, slashing  the chain's own rules
 *       BlockSpending          charges each transaction to a member's storage budget, at the prices of StorageCosts
 *   ChainQueries, ModuleSchemas                 read access for nodes and clients
 * </pre>
 *
 * <p>Encodings and prices are part of the chain's format. May depend on crypto, and on protocol's port, types, codec
 * and ingress.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain;
