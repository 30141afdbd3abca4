package io.quorate.apps.approvals.node.notify;

import java.time.Duration;
import java.util.Optional;

/**
 * How the delivery to one webhook goes. The metrics and {@code consensus.health} present this record.
 *
 * @param delivered the messages that it has accepted since the node started
 * @param dropped the messages that were given up since then
 * @param failing present if the last attempt has failed, or a message that it has rejected is still queued
 */
public record ReceiverStatus(String name, int queued, long delivered, long dropped, Optional<Failing> failing) {
    /**
     * The attempts that have failed since all was well.
     *
     * @param reason that of the last one; it reveals nothing of the URL
     * @param disabled whether nothing is sent until the operator acts
     */
    public record Failing(String reason, Duration duration, boolean disabled) {}
}
