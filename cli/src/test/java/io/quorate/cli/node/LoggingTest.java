package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.quorate.node.config.LogConfig;
import io.quorate.node.daemon.LogLevels;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LoggingTest {
    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final Map<String, Level> before = new TreeMap<>();

    LoggingTest() {
        context.getLoggerList().stream()
                .filter(logger -> logger.getLevel() != null)
                .forEach(logger -> before.put(logger.getName(), logger.getLevel()));
    }

    @AfterEach
    void restore() {
        context.getLoggerList().stream()
                .filter(logger -> !logger.getName().equals(Logger.ROOT_LOGGER_NAME))
                .forEach(logger -> logger.setLevel(null));
        before.forEach((name, level) -> context.getLogger(name).setLevel(level));
    }

    private static LogConfig config(String level, Map<String, String> targets) {
        return new LogConfig(level, new TreeMap<>(targets), LogConfig.Format.TEXT);
    }

    private Level level(String logger) {
        return context.getLogger(logger).getEffectiveLevel();
    }

    /** Otherwise commands such as testnet would print the debugging of libraries. */
    @Test
    void commandsDoNotLog() {
        assertThat(ServiceLoader.load(Configurator.class)).hasExactlyElementsOfTypes(SilentLogging.class);
        LoggerContext fresh = new LoggerContext();
        new SilentLogging().configure(fresh);
        assertThat(fresh.getLogger("io.netty").isErrorEnabled()).isFalse();
    }

    @Test
    void newLevelsReplaceAllEarlierOnes() {
        LogLevels.apply(config("warn", Map.of("peers", "debug", "io.netty", "info")));
        assertThat(level("quorate.peers")).isEqualTo(Level.DEBUG);
        assertThat(level("quorate.node")).isEqualTo(Level.WARN);
        assertThat(level("io.netty.handler")).isEqualTo(Level.INFO);

        LogLevels.apply(config("info", Map.of("p2p", "trace")));
        assertThat(level("quorate.peers")).isEqualTo(Level.INFO);
        assertThat(level("io.quorate.network.p2p.Dialer")).isEqualTo(Level.TRACE);
        assertThat(level("io.netty.handler")).isEqualTo(Level.WARN);
    }

    @Test
    void quotedTextCanNeitherForgeALineNorCommandTheTerminal() {
        Object[] ofPeer = {"x\n2026-01-01 ERROR forged \u001b[2J\u202e Z\u00fcrich"};
        LoggingEvent event =
                new LoggingEvent("", context.getLogger("quorate.peers"), Level.WARN, "said {}", null, ofPeer);

        byte[] line = Logging.encoder(LogConfig.Format.TEXT, context).encode(event);

        assertThat(new String(line, StandardCharsets.UTF_8))
                .endsWith("said x?2026-01-01 ERROR forged ?[2J? Z\u00fcrich\n");
    }
}
