/**
 * Implements the consensus protocol of {@code consensus.md}, which is Simplex with weighted votes, as a deterministic
 * state machine.
 *
 * <h2>Terms</h2>
 *
 * <p>A <i>view</i> is one attempt to decide a block, and has one validator as its <i>leader</i>. An <i>epoch</i> is a
 * run of views with one validator set, and a <i>round</i> names a view together with its epoch. A <i>quorum</i> is any
 * validators with two thirds of the voting power. There are three votes: <i>notarize</i> ("this block is valid"),
 * <i>nullify</i> ("skip this view") and <i>finalize</i> ("I will never vote to skip this view"). What a vote says is
 * its <i>subject</i>. A quorum's votes for one subject are a <i>certificate</i>: a notarization, a nullification or a
 * finalization. The <i>head</i> is the last final block, and the <i>window</i> is the 64 views on either side of the
 * current one, outside of which votes are ignored. A replica <i>holds</i> whatever it has received and kept.
 *
 * <h2>One view</h2>
 *
 * <p>{@code Simplex} has one section for each of these steps.
 *
 * <ol>
 *   <li><b>Enter.</b> A replica enters view v when it holds any certificate of view v-1, its <i>entry certificate</i>.
 *       {@code Pacemaker} arms the timer of the view.
 *   <li><b>Propose.</b> The leader takes the block of the highest notarized view as the parent. {@code Proposer} fills
 *       a new block with pending transactions, and executes it. The block and the leader's own notarize vote are the
 *       <i>proposal</i>.
 *   <li><b>Notarize.</b> Every other validator checks that it holds a certificate of the parent and a nullification of
 *       each view in between. {@code ProposalValidator} executes the block. If its results equal those in the header,
 *       the validator votes to notarize.
 *   <li><b>Notarization.</b> {@code VoteCounter} adds each vote, this replica's own included, to the view's {@code
 *       VoteTally}. With a quorum the tally forms the notarization. The validator votes to finalize, and enters view
 *       v+1.
 *   <li><b>Nullify and nullification.</b> If the timer expires first, or the proposal is invalid, a validator votes to
 *       nullify instead. A nullification also lets everybody enter view v+1.
 *   <li><b>Finalization.</b> While view v+1 runs, the finalize votes for v arrive and form a finalization. {@code
 *       Finalizer} then commits the block, and any of its ancestors that were not final yet.
 * </ol>
 *
 * <p>A validator never votes both to nullify and to finalize one view, and any two quorums share an honest validator. A
 * view that is finalized can therefore never be nullified. Step 3 lets a later block skip a view only with its
 * nullification, so every later block descends from the final one. The full argument is in consensus.md, Safety.
 *
 * <p>A leader without transactions waits for one block interval before it proposes an empty block, and the timer waits
 * with it. A validator that has a pending transaction starts its timer at once. A vote that arrives after its quorum is <i>late</i>. It decides nothing, but serves as a
 * <i>heartbeat</i>, which shows that its author is alive.
 *
 * <h2>The classes</h2>
 *
 * <pre>
 *   Simplex                               has the rules
 *   Consensus                             takes the inputs, and applies the rules until nothing changes
 *   EpochState, ViewState, VoteTally      hold the votes and certificates of each view
 *   VoteCounter, OwnVotes                 count votes, and cast this replica's own
 *   BlockTree, BlockRules                 hold and execute the blocks that are not final
 *   ProposalAssembler                     joins a block and its leader's vote
 *   Proposer, ProposalValidator           build a block, and judge that of another leader
 *   Finalizer                             commits final blocks
 *   Heuristics, StandardHeuristics        tell the rules to wait, or to give up a view
 *   HeuristicFallback                     ignores them while the chain or a transaction is overdue
 *   Pacemaker, Backoff                    run the timer, and choose its length
 *   EquivocationDetector, LateVotes       find votes that contradict each other, and judge those that decide nothing
 *   ConsensusPorts                        has the actions (Effects), the queries (Queries) and the reports (Observer)
 * </pre>
 *
 * <p>The effects depend only on the inputs so far. A vote leaves only through {@link
 * io.quorate.protocol.consensus.Effects#cast} or {@code propose}, which sign, persist and send it as one effect. {@link
 * io.quorate.protocol.types.CoreInvariant} lists what is asserted at run time. This package may depend on {@code
 * types}, {@code ingress}, {@code port} and {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.consensus;
