package io.quorate.apps.approvals.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.apps.approvals.client.ApprovalAnswers.FailingWebhook;
import io.quorate.apps.approvals.client.ApprovalAnswers.WebhookHealth;
import io.quorate.apps.approvals.node.notify.ReceiverStatus;
import io.quorate.node.health.Finding;
import java.util.List;
import java.util.function.Supplier;

/** Presents the state of the webhooks as metrics, as findings, and in {@code consensus.health}. Thread-safe. */
record WebhookReports(Supplier<List<ReceiverStatus>> receivers) {
    /// A [receiver of notifications](apps/approvals/docs/notifications.md#when-a-receiver-fails) is failing,
    /// rejects a message, or is disabled because it has answered 410.
    static final String FINDING = "webhook";

    /** Registers and returns the meters of the current receivers. */
    List<Meter> showIn(MeterRegistry registry) {
        return receivers.get().stream()
                .flatMap(first -> show(registry, () -> latest(first)).stream())
                .toList();
    }

    /** A scrape may still ask for a receiver that a reload has just removed. */
    private ReceiverStatus latest(ReceiverStatus first) {
        return receivers.get().stream()
                .filter(status -> status.name().equals(first.name()))
                .findAny()
                .orElse(first);
    }

    private static List<Meter> show(MeterRegistry registry, Supplier<ReceiverStatus> receiver) {
        String name = receiver.get().name();
        // The gauges keep the supplier alive, which the counters refer to only weakly.
        Meter queued = Gauge.builder(
                        "webhook.queued.messages", () -> receiver.get().queued())
                .description("Notifications that wait to be delivered to a webhook")
                .tag("receiver", name)
                .register(registry);
        Meter failing = Gauge.builder(
                        "webhook.failing", () -> receiver.get().failing().isPresent() ? 1 : 0)
                .description(
                        "1 while a webhook is disabled, has failed the last attempt, or rejects a queued notification, else 0")
                .tag("receiver", name)
                .register(registry);
        Meter delivered = FunctionCounter.builder("webhook.delivered", receiver, status ->
                        (double) status.get().delivered())
                .description("Notifications that a webhook has accepted")
                .tag("receiver", name)
                .register(registry);
        Meter dropped = FunctionCounter.builder("webhook.dropped", receiver, status ->
                        (double) status.get().dropped())
                .description(
                        "Notifications that were given up, because they were too old or the webhook's queue was full")
                .tag("receiver", name)
                .register(registry);
        return List.of(queued, failing, delivered, dropped);
    }

    List<Finding> findings() {
        return receivers.get().stream()
                .flatMap(receiver -> receiver.failing().stream().map(failing -> finding(receiver, failing)))
                .toList();
    }

    private static Finding finding(ReceiverStatus receiver, ReceiverStatus.Failing failing) {
        return Finding.warning(
                FINDING,
                receiver.name() + " has been failing for " + failing.duration().toSeconds() + " s, with "
                        + receiver.queued() + " undelivered: " + failing.reason(),
                failing.disabled()
                        ? "remove webhook " + receiver.name()
                                + " from the webhooks file or correct its URL, and send this node SIGHUP, which also enables an unchanged receiver"
                        : "check webhook " + receiver.name()
                                + " with quorate webhook test, and send this node SIGHUP if you change the webhooks file");
    }

    WebhookHealth health() {
        return new WebhookHealth(receivers.get().stream()
                .flatMap(receiver -> receiver.failing().stream()
                        .map(failing -> new FailingWebhook(
                                receiver.name(),
                                failing.reason(),
                                failing.duration().toMillis(),
                                receiver.queued())))
                .toList());
    }
}
