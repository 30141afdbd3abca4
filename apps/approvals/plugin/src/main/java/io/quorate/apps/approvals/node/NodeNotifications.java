package io.quorate.apps.approvals.node;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.apps.approvals.node.notify.Notifier;
import io.quorate.apps.approvals.node.notify.ReceiverStatus;
import io.quorate.node.runtime.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a node's notifier and its metrics in line with the settings. Only one thread at a time may call {@link #apply}
 * and {@link #announce}.
 */
final class NodeNotifications implements AutoCloseable {
    private final Node node;
    private final Path basePath;

    private ApprovalSettings applied = new ApprovalSettings(List.of(), Optional.empty());
    private NotificationSource source;
    private volatile Optional<Notifier> notifier = Optional.empty();
    private List<Meter> meters = List.of();
    private boolean closed;

    NodeNotifications(Node node, Path basePath) {
        this.node = node;
        this.basePath = basePath;
        this.source = sourceOf(node, applied);
    }

    private static NotificationSource sourceOf(Node node, ApprovalSettings settings) {
        return new NotificationSource(node, node.keys().operator().publicKey(), settings.pinned());
    }

    /** Each reload makes a new instance of the settings, and enables the disabled receivers even if it changes nothing. */
    @SuppressWarnings("ReferenceEquality") // see above
    synchronized void apply(ApprovalSettings settings) {
        if (closed || settings == applied) {
            return;
        }
        Optional<Notifier> running = notifier;
        if (!settings.pinned().equals(applied.pinned())) {
            source = sourceOf(node, settings);
            notifier.ifPresent(Notifier::skipHistory);
        }
        if (!settings.webhooks().equals(applied.webhooks())) {
            settings.webhooks().ifPresentOrElse(this::sendTo, this::stopSending);
            MeterRegistry registry = node.metrics().registry();
            meters.forEach(registry::remove);
            meters = new WebhookReports(this::statuses).showIn(registry);
        }
        running.ifPresent(Notifier::retryAll);
        applied = settings;
    }

    private void sendTo(ApprovalSettings.Webhooks webhooks) {
        if (notifier.isPresent()) {
            notifier.get().sendTo(webhooks.receivers(), webhooks.dashboard());
        } else {
            notifier = Optional.of(Notifier.start(webhooks.receivers(), webhooks.dashboard(), basePath));
        }
    }

    private void stopSending() {
        notifier.ifPresent(Notifier::close);
        notifier = Optional.empty();
    }

    void announce() {
        notifier.ifPresent(running -> running.announce(source));
    }

    List<ReceiverStatus> statuses() {
        return notifier.map(Notifier::statuses).orElse(List.of());
    }

    @Override
    public synchronized void close() {
        closed = true;
        stopSending();
    }
}
