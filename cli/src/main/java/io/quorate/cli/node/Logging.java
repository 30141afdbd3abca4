package io.quorate.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.quorate.api.text.PrintableText;
import io.quorate.node.config.LogConfig;
import io.quorate.node.daemon.LogQueue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures Logback from the settings. Done in code, because searching for a configuration file slows the start. */
public final class Logging {
    /** Prefixes of our loggers: short names for log lines such as {@code quorate.node}, and packages. */
    private static final String[] PREFIXES = {"quorate.", "io.quorate.node.", "io.quorate.network."};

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
        setLevels(config);
    }

    /** Changes only the levels. Targets that are no longer named return to the general level. */
    static void setLevels(LogConfig config) {
        LoggerContext context = context();
        Map<String, Level> levels = new TreeMap<>();
        // Libraries log only warnings and errors.
        levels.put(Logger.ROOT_LOGGER_NAME, Level.WARN);
        // It warns about each peer that stops reading, so untrusted peers could fill the log.
        levels.put("io.netty.handler.ssl", Level.ERROR);
        // It warns on machines without a network interface, although its random fallback is sufficient.
        levels.put("io.netty.util.internal.MacAddressUtil", Level.ERROR);
        levels.put("io.quorate", Level.toLevel(config.level()));
        levels.put("quorate", Level.toLevel(config.level()));
        config.targets().forEach((target, text) -> {
            Level level = Level.toLevel(text);
            if (target.contains(".")) {
                levels.put(target, level);
                return;
            }
            for (String prefix : PREFIXES) {
                levels.put(prefix + target, level);
            }
        });
        levels.forEach((name, level) -> context.getLogger(name).setLevel(level));
        context.getLoggerList().stream()
                .filter(logger -> !levels.containsKey(logger.getName()))
                .forEach(logger -> logger.setLevel(null));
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
