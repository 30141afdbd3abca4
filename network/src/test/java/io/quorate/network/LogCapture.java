package io.quorate.network;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Captures log lines at WARN and above while it is open, and keeps all lines of the logger off the console. */
public final class LogCapture implements AutoCloseable {
    private final Logger logger;
    private final Level least;
    private final Level before;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(least)) {
                lines.add(event.getFormattedMessage());
            }
        }
    };

    /** Captures the lines of a logger and its children. */
    public LogCapture(String name) {
        this(name, Level.WARN);
    }

    /** Like {@link #LogCapture(String)}, from another level on. */
    public LogCapture(String name, Level least) {
        this.least = least;
        logger = (Logger) LoggerFactory.getLogger(name);
        before = logger.getLevel();
        if (!logger.isEnabledFor(least)) {
            logger.setLevel(least);
        }
        logger.setAdditive(false);
        appender.setContext(logger.getLoggerContext());
        appender.start();
        logger.addAppender(appender);
    }

    /** The lines logged so far. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void close() {
        logger.detachAppender(appender);
        logger.setAdditive(true);
        logger.setLevel(before);
    }
}
