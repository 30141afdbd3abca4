package io.quorate.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.quorate.api.text.PrintableText;
import io.quorate.node.config.LogConfig;
import io.quorate.node.daemon.LogLevels;
import io.quorate.node.daemon.LogQueue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures Logback from the settings. Done in code, because searching for a configuration file slows the start. */
public final class Logging {
    /** Well below the five seconds that a node has to stop. */
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    private Logging() {}

    private static LoggerContext context() {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            throw new IllegalStateException("the logging library is not Logback");
        }
        return context;
    }

    public static void configure(LogConfig config) {
        LoggerContext context = context();
        context.reset();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setName("console");
        console.setEncoder(encoder(config.format(), context));
        console.start();
        LogQueue queue = new LogQueue(console, FLUSH_TIMEOUT);
        queue.setContext(context);
        queue.addFilter(new StackTraceLimit(System::nanoTime));
        queue.start();
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(queue);
        LogLevels.apply(config);
    }

    /** An error as a line of the JSON log, with its line end. The log need not be configured. */
    public static String jsonError(String message, Optional<Throwable> trace) {
        LoggerContext context = context();
        LoggingEvent event = new LoggingEvent(
                Logging.class.getName(), context.getLogger("quorate"), Level.ERROR, message, trace.orElse(null), null);
        return new String(encoder(LogConfig.Format.JSON, context).encode(event), StandardCharsets.UTF_8);
    }

    static Encoder<ILoggingEvent> encoder(LogConfig.Format format, LoggerContext context) {
        if (format == LogConfig.Format.JSON) {
            JsonEncoder json = new JsonEncoder();
            json.setContext(context);
            json.setWithContext(false);
            json.setWithSequenceNumber(false);
            json.setWithNanoseconds(false);
            json.setWithFormattedMessage(true);
            json.setWithMessage(false);
            json.setWithArguments(false);
            json.start();
            return json;
        }
        PatternLayoutEncoder text = new PatternLayoutEncoder();
        text.setContext(context);
        text.setCharset(StandardCharsets.UTF_8);
        // A message may quote a peer, a client or a module, none of which may forge a line. JSON escapes instead.
        text.setPattern("%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %-10logger{0} %replace(%msg){'"
                + PrintableText.UNPRINTABLE + "', '?'}%n%ex");
        text.start();
        return text;
    }
}
