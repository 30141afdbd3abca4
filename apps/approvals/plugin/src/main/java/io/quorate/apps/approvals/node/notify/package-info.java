/**
 * Posts notifications to the operator's webhooks (notifications.md).
 *
 * <pre>
 *   StateReading -> Announcer -> Notification -> MessageBodies -> DeliveryQueue -> WebhookClient
 * </pre>
 *
 * <p>A deadline or a stolen key changes a status without an event, so notifications come from comparing readings of the
 * final state. {@link io.quorate.apps.approvals.node.notify.Notifier} has the threads, the clock and the file. A
 * receiver's URL and secret never appear in a text: it is known by its name. May depend on {@code node.config}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.approvals.node.notify;
