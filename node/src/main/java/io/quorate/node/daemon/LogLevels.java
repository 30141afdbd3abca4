package io.quorate.node.daemon;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.quorate.node.config.LogConfig;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets the levels of the process's loggers, at the start and at a reload. */
public final class LogLevels {
    /** Prefixes of our loggers: short names for log lines such as {@code quorate.node}, and packages. */
    private static final String[] PREFIXES = {"quorate.", "io.quorate.node.", "io.quorate.network."};

    private LogLevels() {}

    /** Targets that are no longer named return to the general level. */
    public static void apply(LogConfig config) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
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
}
