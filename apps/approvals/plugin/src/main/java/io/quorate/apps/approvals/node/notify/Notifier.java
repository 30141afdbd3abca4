package io.quorate.apps.approvals.node.notify;

import io.quorate.api.text.PrintableText;
import io.quorate.node.errors.FileErrors;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns readings of the state into messages, and delivers them on one thread for each receiver. Its lock is held while
 * the file is written, but never during an exchange with a receiver. Thread-safe, except that only one thread may call
 * {@link #announce} and {@link #skipHistory}.
 */
public final class Notifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.webhooks");
    private static final int MAX_ORIGIN = 128;

    private final WebhookClient client = new WebhookClient();
    private final NotificationFile file;
    private final DisabledReceivers disabled;
    private final Announcer announcer;

    private volatile List<Courier> couriers = List.of();
    private URI dashboard;
    private Map<String, Announcer.Stage> announced;
    private NotificationFile.Content saved;
    private boolean saveFails;
    private boolean closed;

    private Notifier(URI dashboard, NotificationFile file, NotificationFile.Content saved, DisabledReceivers disabled) {
        this.disabled = disabled;
        this.dashboard = dashboard;
        this.file = file;
        this.saved = saved;
        this.announced = saved.announced();
        this.announcer = new Announcer(announced);
    }

    /** Begins to deliver what an earlier run has left in the base path, which the caller must have locked. */
    public static Notifier start(List<Receiver> receivers, URI dashboard, Path basePath) {
        NotificationFile file = new NotificationFile(basePath);
        Notifier notifier = new Notifier(dashboard, file, load(file), new DisabledReceivers(basePath));
        notifier.sendTo(receivers, dashboard);
        return notifier;
    }

    /** Replaces the receivers and the address in new messages. The delivery to an unchanged receiver goes on. */
    public synchronized void sendTo(List<Receiver> receivers, URI dashboard) {
        this.dashboard = dashboard;
        List<Courier> before = couriers;
        couriers = receivers.stream().map(this::courierOf).toList();
        saved.queues().forEach((name, entries) -> {
            if (receivers.stream().map(Notifier::queueName).noneMatch(name::equals)) {
                entries.forEach(entry -> logDrop(name, entry, "the webhooks file no longer has that name and format"));
            }
        });
        save();
        before.stream().filter(courier -> !couriers.contains(courier)).forEach(courier -> courier.thread.interrupt());
        couriers.stream().filter(courier -> !before.contains(courier)).forEach(Courier::start);
        LOG.info("sending notifications to the webhooks {}", receivers);
    }

    /** A receiver with a corrected URL or secret keeps its queue, and its new courier tries at once. */
    private Courier courierOf(Receiver receiver) {
        for (Courier courier : couriers) {
            if (queueName(courier.receiver).equals(queueName(receiver))) {
                return courier.receiver.equals(receiver) ? courier : new Courier(receiver, courier.queue);
            }
        }
        DeliveryQueue queue = new DeliveryQueue((entry, reason) -> logDrop(receiver.name(), entry, reason));
        saved.queues().getOrDefault(queueName(receiver), List.of()).forEach(queue::add);
        return new Courier(receiver, queue);
    }

    private static void logDrop(String receiver, DeliveryQueue.Entry entry, String reason) {
        LOG.warn(
                "dropped the message {} of {} for webhook {}: {}",
                entry.id(),
                PrintableText.ascii(entry.origin(), MAX_ORIGIN),
                receiver,
                reason);
    }

    /** Enables the receivers that have answered 410, and tries the rejected messages again. */
    public synchronized void retryAll() {
        disabled.clear();
        couriers.forEach(Courier::retryAll);
        notifyAll();
    }

    /** The bodies in a queue are of no use once the receiver has another format. */
    private static String queueName(Receiver receiver) {
        return receiver.name() + "/" + receiver.format();
    }

    /** Call this before the first reading with other pinned policies. */
    public void skipHistory() {
        announcer.skipHistory();
    }

    /** Notifications are not worth keeping a validator from starting. */
    private static NotificationFile.Content load(NotificationFile file) {
        try {
            return file.read();
        } catch (IOException e) {
            LOG.warn(
                    "{} is damaged or unreadable: undelivered notifications are lost, and what waits is announced again",
                    file.path());
            return NotificationFile.Content.EMPTY;
        }
    }

    /** Reads the state, and queues what is new for every receiver. */
    public void announce(StateReading.Source source) {
        StateReading reading = source.read(announcer.wanted());
        List<Notification> notifications = announcer.advance(reading);
        synchronized (this) {
            for (Notification notification : notifications) {
                MessageBodies bodies = MessageBodies.of(notification, reading.time(), dashboard);
                String id = WebhookClient.newId();
                for (Courier courier : couriers) {
                    courier.add(new DeliveryQueue.Entry(
                            id,
                            notification.origin(),
                            System.currentTimeMillis(),
                            bodies.in(courier.receiver.format())));
                }
            }
            announced = announcer.announced();
            save();
            notifyAll();
        }
    }

    /** The state of each receiver. It does not take the lock, so a stalled disk does not block the metrics. */
    public List<ReceiverStatus> statuses() {
        return couriers.stream().map(Courier::status).toList();
    }

    private synchronized void save() {
        Map<String, List<DeliveryQueue.Entry>> queues = new TreeMap<>();
        couriers.forEach(courier -> queues.put(queueName(courier.receiver), courier.entries()));
        NotificationFile.Content content = new NotificationFile.Content(announced, queues);
        if (closed || content.equals(saved)) {
            return;
        }
        try {
            file.write(content);
            saved = content;
            saveFails = false;
        } catch (IOException e) {
            // The interrupt of a stopping node aborts a write too.
            if (!saveFails && !Thread.currentThread().isInterrupted()) {
                LOG.warn(
                        "cannot write {} ({}), so a restart may lose or repeat notifications: check the disk",
                        file.path(),
                        FileErrors.reason(e));
            }
            saveFails = true;
        }
    }

    /** Aborts the exchanges that are under way. Their messages stay in the file. */
    @Override
    public synchronized void close() {
        closed = true;
        couriers.forEach(courier -> courier.thread.interrupt());
    }

    /** Delivers the messages of one receiver, one at a time. The queue is its own lock, which is taken last. */
    private final class Courier {
        final Receiver receiver;
        final DeliveryQueue queue;
        final Thread thread;

        Courier(Receiver receiver, DeliveryQueue queue) {
            this.receiver = receiver;
            this.queue = queue;
            this.thread = new Thread(this::run, "webhook-" + receiver.name());
            thread.setDaemon(true);
        }

        void start() {
            retryAll();
            if (disabled.contains(receiver)) {
                synchronized (queue) {
                    queue.disable(System.currentTimeMillis());
                }
                logDisabled();
            }
            thread.start();
        }

        void retryAll() {
            synchronized (queue) {
                queue.retryAll();
            }
        }

        private void logDisabled() {
            LOG.warn(
                    "webhook {} has answered with HTTP status 410, and is disabled: remove it or correct its URL, and"
                            + " send this node SIGHUP",
                    receiver);
        }

        void add(DeliveryQueue.Entry entry) {
            synchronized (queue) {
                queue.add(entry);
            }
        }

        List<DeliveryQueue.Entry> entries() {
            synchronized (queue) {
                return queue.entries();
            }
        }

        ReceiverStatus status() {
            synchronized (queue) {
                return queue.status(receiver.name(), System.currentTimeMillis());
            }
        }

        private void run() {
            try {
                while (!thread.isInterrupted()) {
                    TimeUnit.MILLISECONDS.sleep(attempt(awaitEntry()).toMillis());
                }
            } catch (InterruptedException e) {
                thread.interrupt();
            }
        }

        /** The notifier's lock keeps a message from being sent before it is in the file. */
        private DeliveryQueue.Entry awaitEntry() throws InterruptedException {
            synchronized (Notifier.this) {
                while (true) {
                    Optional<Duration> untilRound;
                    synchronized (queue) {
                        long now = System.currentTimeMillis();
                        Optional<DeliveryQueue.Entry> entry = queue.next(now);
                        if (entry.isPresent()) {
                            return entry.get();
                        }
                        untilRound = queue.untilRound(now);
                    }
                    save(); // or a restart would drop the expired messages once more
                    Notifier.this.wait(
                            untilRound.map(left -> left.toMillis() + 1).orElse(0L));
                }
            }
        }

        /** Returns the pause before the next attempt. */
        private Duration attempt(DeliveryQueue.Entry entry) throws InterruptedException {
            boolean wasFailing = status().failing().isPresent();
            Optional<DeliveryFailure> failure = client.post(receiver, entry.id(), entry.body());
            synchronized (Notifier.this) {
                if (failure.isPresent()) {
                    // The queue may belong to a courier with a corrected URL by now.
                    return thread.isInterrupted() ? Duration.ZERO : failed(entry, failure.get(), wasFailing);
                }
                Duration pause;
                synchronized (queue) {
                    pause = queue.delivered(entry);
                }
                save();
                if (wasFailing && status().failing().isEmpty()) {
                    LOG.info("webhook {} accepts messages again", receiver);
                }
                return pause;
            }
        }

        private Duration failed(DeliveryQueue.Entry entry, DeliveryFailure failure, boolean wasFailing) {
            if (failure.kind() == DeliveryFailure.Kind.GONE) {
                disabled.add(receiver);
                logDisabled();
            } else if (!wasFailing) {
                LOG.warn("cannot deliver to webhook {}, and will try again: {}", receiver, failure.reason());
            }
            synchronized (queue) {
                return queue.failed(entry, failure, System.currentTimeMillis());
            }
        }
    }
}
