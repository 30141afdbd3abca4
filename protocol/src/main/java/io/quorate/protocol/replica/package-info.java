/**
 * Combines consensus, gossip and the mempool into a <i>replica</i>: one state machine with one set of inputs. One
 * thread owns it, and it acts only through the interfaces in {@code port}, so the node and the simulator run the same
 * code.
 *
 * <p>The replica runs in <i>steps</i>. Each step handles a batch of inputs, makes its changes durable, and only then
 * sends messages. A <i>tick</i> is the timer that fires every 250 ms and drives all periodic work. The <i>journal</i>
 * is the file in which a validator records its votes, and the blocks and certificates that justify them, before it
 * sends them. <i>Compaction</i> replaces the journal's old entries by a <i>floor</i>: a round at or below which the
 * validator signs nothing any more. The terms of the protocol are explained in the package {@code consensus}.
 *
 * <pre>
 *   Replica           takes the inputs of a step, and passes each to the part that handles it
 *   ConsensusEffects  performs what consensus decides: it signs, sends and commits
 *   JournalKeeper     keeps votes, certificates and blocks in the journal
 *   JournalRestorer   gives the entries of the journal back to the parts after a restart
 *   VoteSigner        checks a vote against the safety rules, has it signed, and journals it
 *   EpochSigner       gets signatures from the local key or from a remote signer
 *   Outbox            holds back all messages until the step is durable
 *   CheckedJournal    knows what is not durable yet, so that the outbox can assert it
 *   KeyGuard          finds votes of this validator's key that this process did not cast
 *   StartupGuard      decides when a validator may begin to sign after its start
 *   ViewTrigger       causes the views in which it listens for a doppelganger
 *   HistoryAnswers    tracks which validators have reported this validator's earlier votes
 *   Halt              stops the replica at the height that the operator has set
 *   EvidenceGossip    keeps evidence, sends it to peers, and submits it to the chain
 *   TransactionPool   keeps pending transactions
 *   PendingWork       shows them to consensus, and passes them to leaders
 * </pre>
 *
 * <p>This package may depend on every package of {@code protocol}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.replica;
