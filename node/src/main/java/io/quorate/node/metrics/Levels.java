package io.quorate.node.metrics;

import java.util.function.DoubleSupplier;

/**
 * Suppliers of the gauges' current values. They are called at each scrape on the scrape's thread, so each must be
 * thread-safe and return at once.
 *
 * @param finalityHeight height of the highest final block
 * @param epoch the current epoch
 * @param view the current view
 * @param quorumSize the least number of validators that is a quorum of the current set
 * @param quorumPower the voting power that a quorum of the current set needs
 * @param inactiveValidators validators of the current set whose leader weight is reduced for missed proposals
 * @param mempoolTransactions number of pending transactions
 * @param mempoolBytes size of the pending transactions
 * @param inboundPeers peers that connected to this node
 * @param outboundPeers peers that this node connected to
 * @param memoryBytes Java heap in use
 * @param unverifiedBytes memory of messages and requests that wait to be verified and used
 * @param bulkBeforeVote the most bulk work that the replica has done while a proposal waited for it
 */
public record Levels(
        DoubleSupplier finalityHeight,
        DoubleSupplier epoch,
        DoubleSupplier view,
        DoubleSupplier quorumSize,
        DoubleSupplier quorumPower,
        DoubleSupplier inactiveValidators,
        DoubleSupplier mempoolTransactions,
        DoubleSupplier mempoolBytes,
        DoubleSupplier inboundPeers,
        DoubleSupplier outboundPeers,
        DoubleSupplier memoryBytes,
        DoubleSupplier unverifiedBytes,
        DoubleSupplier bulkBeforeVote) {}
