package io.quorate.kafka;

import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateBuilder;
import io.quorate.sdk.QuorateException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.types.Password;

/** The settings that both connectors have, and the client that they describe. */
final class ConnectorSettings extends AbstractConfig {
    static final String VERSION =
            Objects.requireNonNullElse(ConnectorSettings.class.getPackage().getImplementationVersion(), "unknown");

    static final String URLS = "quorate.urls";
    static final String GENESIS = "quorate.genesis";
    static final String TOKEN = "quorate.token";
    static final String TOKEN_FILE = "quorate.token.file";
    static final String CA_FILE = "quorate.ca.file";
    private static final String TRUSTED_NETWORK = "quorate.trusted.network";
    private static final String TRUSTED_BLOCK = "quorate.trusted.block";
    private static final String TIMEOUT = "quorate.timeout.ms";

    /** A setting that the client refuses. Unlike Kafka's own exception, it never repeats the value, which may be a token. */
    static final class Refused extends IllegalArgumentException {
        final String key;

        Refused(String key, IllegalArgumentException cause) {
            super(key + ": " + cause.getMessage(), cause);
            this.key = key;
        }
    }

    ConnectorSettings(ConfigDef definition, Map<String, String> values) {
        super(definition, values, false);
    }

    static ConfigDef definition() {
        return new ConfigDef()
                .define(
                        URLS,
                        ConfigDef.Type.LIST,
                        Importance.HIGH,
                        "The nodes of your member, in the order of failover.")
                .define(
                        GENESIS,
                        ConfigDef.Type.STRING,
                        Importance.HIGH,
                        "The path of the genesis file, or the name of a development chain.")
                .define(TOKEN, ConfigDef.Type.PASSWORD, null, Importance.HIGH, "The token for the nodes.")
                .define(
                        TOKEN_FILE,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.HIGH,
                        "A file with the token, which is read for each request.")
                .define(
                        CA_FILE,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The PEM file of a private certificate authority.")
                .define(
                        TRUSTED_NETWORK,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.LOW,
                        "Whether the token may go to an http URL outside loopback.")
                .define(
                        TRUSTED_BLOCK,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.LOW,
                        "The block at which proofs begin, as HEIGHT:ID.")
                .define(
                        TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        Range.atLeast(1_000),
                        Importance.LOW,
                        "For how long the client repeats a call before the task warns and begins it again.");
    }

    /** Whether a failure can end by itself. A task waits for that without a limit, because Connect restarts no failed task. */
    static boolean isOutage(QuorateException failure) {
        return switch (failure.reason()) {
            case UNAVAILABLE, UNREACHABLE, UNPROVEN -> true;
            default -> false;
        };
    }

    /** Whether the operator has told Connect to pass over bad records. */
    boolean toleratesErrors() {
        return String.valueOf(originals().get("errors.tolerance")).strip().equalsIgnoreCase("all");
    }

    Quorate connect() {
        return connect(Duration.ofMillis(getInt(TIMEOUT)));
    }

    /** @throws Refused if a setting is wrong */
    Quorate connect(Duration timeout) {
        QuorateBuilder builder =
                Quorate.builder().timeout(timeout).maxBlock(Duration.ZERO).trustedNetwork(getBoolean(TRUSTED_NETWORK));
        set(GENESIS, chain -> {
            var _ = chain.matches("[a-z0-9-]*") ? builder.developmentChain(chain) : builder.genesis(Path.of(chain));
        });
        set(TOKEN, builder::token);
        set(TOKEN_FILE, file -> {
            if (getPassword(TOKEN) != null) {
                throw new IllegalArgumentException("set either this or " + TOKEN + ", but not both");
            }
            builder.tokenFile(Path.of(file));
        });
        set(CA_FILE, file -> builder.caFile(Path.of(file)));
        set(TRUSTED_BLOCK, builder::trustedBlock);
        try {
            return builder.urls(getList(URLS)).build();
        } catch (IllegalArgumentException e) {
            throw new Refused(URLS, e);
        }
    }

    private void set(String key, Consumer<String> setter) {
        try {
            Optional.ofNullable(get(key))
                    .map(value -> value instanceof Password secret ? secret.value() : value.toString())
                    .ifPresent(setter);
        } catch (IllegalArgumentException e) {
            throw new Refused(key, e);
        }
    }
}
