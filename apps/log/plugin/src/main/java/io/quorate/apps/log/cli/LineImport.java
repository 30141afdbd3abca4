package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.cli.InputLines.Line;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogProducer;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.cli.terminal.LastWords;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** One run of {@code quorate log append --lines}. However it ends, it says which lines are in the log. */
final class LineImport {
    /** How long a signal waits for the lines of a stream. Docker kills a process after ten seconds. */
    private static final long GRACE_SECONDS = 5;

    private final Terminal terminal;
    private final boolean isJson;
    private final String log;
    private final LineSource source;
    private final String howToRepeat;
    private final ReadAhead ahead = new ReadAhead();
    private final CountDownLatch ended = new CountDownLatch(1);

    // This object guards these two, which the thread of a signal reads.
    private long appended;
    private long lastLine;

    /** The node's or the command's way to sign. */
    interface Appender {
        /** Returns the outcomes of the first entries, at least one. */
        List<Appended> appendFirst(List<NewEntry> entries) throws InterruptedException;
    }

    interface Note {
        void about(Appended outcome) throws InterruptedException;
    }

    LineImport(Terminal terminal, boolean isJson, String log, LineSource source, String howToRepeat) {
        this.terminal = terminal;
        this.isJson = isJson;
        this.log = log;
        this.source = source;
        this.howToRepeat =
                howToRepeat + (source.isStream() ? ", and give it the same input from its first line on" : "");
    }

    /** Returns the exit status. */
    int run(Appender appender, Note creation) throws InterruptedException {
        return new LastWords(this::interrupted).during(() -> {
            try {
                ahead.start(source.lines());
                return appendAll(appender, creation);
            } finally {
                ahead.stop();
                ended.countDown();
            }
        });
    }

    private int appendAll(Appender appender, Note creation) throws InterruptedException {
        Optional<Appended> unnoted = Optional.empty();
        for (List<Line> lines = ahead.await(); !lines.isEmpty(); lines = ahead.await()) {
            List<Appended> outcomes;
            try {
                List<NewEntry> entries = lines.stream().map(Line::entry).toList();
                outcomes = appender.appendFirst(entries);
                LogProducer.confirm(entries, outcomes);
                account(lines, outcomes);
            } catch (OperatorException e) {
                throw explained(e);
            }
            unnoted =
                    outcomes.stream().filter(each -> each.created().isPresent()).findFirst();
            if (outcomes.stream().anyMatch(each -> each.index().isEmpty())) {
                note(creation, unnoted);
                long last = lines.get(outcomes.size() - 1).number();
                terminal.messages()
                        .show("the command has stopped after line " + last + ", and has appended no later one");
                return LogAppendCommand.NOT_APPENDED;
            }
            if (!ahead.isExhausted()) {
                if (source.isStream() && !isJson) {
                    terminal.messages().show(count());
                }
                note(creation, unnoted);
                unnoted = Optional.empty();
            }
        }
        if (ahead.isStopped()) {
            return 1; // the signal has the last word, and gives the status
        }
        if (ahead.failure().isPresent()) {
            note(creation, unnoted);
            throw unreadable(ahead.failure().get());
        }
        if (!isJson) {
            terminal.show(count());
        }
        note(creation, unnoted);
        return 0;
    }

    private static void note(Note creation, Optional<Appended> creating) throws InterruptedException {
        if (creating.isPresent()) {
            creation.about(creating.get());
        }
    }

    /** Counts the outcomes before it prints them, since the output may fail. */
    private void account(List<Line> lines, List<Appended> outcomes) {
        synchronized (this) {
            for (int at = 0; at < outcomes.size(); at++) {
                ahead.removeFirst();
                if (outcomes.get(at).index().isPresent()) {
                    appended++;
                    lastLine = lines.get(at).number();
                }
            }
        }
        for (int at = 0; at < outcomes.size(); at++) {
            if (outcomes.get(at).index().isEmpty()) {
                terminal.messages()
                        .show("line " + lines.get(at).number() + ": " + LogAppendCommand.describe(outcomes.get(at)));
            }
        }
        if (isJson) {
            terminal.print(outcomes.stream().map(outcome -> Json.printable(Json.of(outcome))));
        }
    }

    private synchronized String count() {
        return (appended == 1 ? "1 line is in " : appended + " lines are in ") + log;
    }

    private OperatorException explained(OperatorException failure) {
        return OperatorException.failure(failure.getMessage() + "; " + progress(failure.isInDoubt()), failure);
    }

    private synchronized RuntimeException unreadable(RuntimeException failure) {
        if (!(failure instanceof OperatorException known)) {
            terminal.messages().show(progress(false));
            return failure;
        }
        return (appended == 0
                        ? OperatorException.failure("nothing was appended: " + known.getMessage(), known)
                        : explained(known))
                .withExitStatus(known.exitStatus());
    }

    /** A file keeps its lines, so only those of a stream are worth waiting for. */
    private void interrupted() {
        if (source.isStream()) {
            ahead.stop();
            try {
                var _ = ended.await(GRACE_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        terminal.messages().show("interrupted: " + progress(true));
    }

    /** @param isInDoubt whether the lines without an outcome may be in the log */
    private synchronized String progress(boolean isInDoubt) {
        List<Line> open = ahead.present();
        StringBuilder text = new StringBuilder(
                appended == 0
                        ? "no line is known to be in " + log
                        : "the input is in " + log + " up to line " + lastLine);
        if (!source.isStream()) {
            text.append(isInDoubt ? ", and later lines may be" : "");
        } else if (!open.isEmpty()) {
            long first = open.getFirst().number();
            long last = open.getLast().number();
            text.append(first == last ? "; line " + first + " was" : "; lines " + first + " to " + last + " were")
                    .append(isInDoubt ? " read, with an unknown outcome" : " read, but not appended");
        } else if (ahead.isWithinLine()) {
            text.append("; the next line has no end yet, and was not appended");
        }
        return text + ": " + howToRepeat;
    }
}
