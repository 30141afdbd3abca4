/**
 * Implements the consensus protocol of {@code consensus.md} as a deterministic state machine: weighted Simplex. Each
 * view ends with a notarization or a nullification; finalization runs in parallel.
 *
 * <pre>
 *   proposals, votes, certificates, blocks, timers
 *        |
 *        v
 *   Consensus ---- EpochState -- ViewState -- VoteTally      votes and certificates of each view
 *        |    \--- BlockTree ------- Application             blocks that are not final, and their results
 *        |    \--- ProposalAssembler                      makes proposals of blocks and votes
 *        |    \--- Proposer, Voter, Finalizer                the rules, one class each
 *        |    \--- Pacemaker, ActivityTracker                timeouts, and which leaders are skipped
 *        v
 *   Effects: cast, propose, store, request, arm, commit
 * </pre>
 *
 * <p>The effects are a function of the inputs so far. Votes leave only through {@link
 * io.quorate.protocol.consensus.Effects#cast} and {@code propose}, which sign, persist and send as one effect. May
 * depend on {@code types}, {@code ingress}, {@code port} and {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.consensus;
