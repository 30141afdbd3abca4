package io.quorate.node.config;

import io.quorate.api.text.Nearest;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Height;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types of the settings' values. */
public final class SettingTypes {
    private static final int MAX_PORT = 65_535;
    private static final int MAX_COUNT = 1_000_000_000;
    /** The largest number that every reader of JSON holds exactly. */
    private static final long MAX_HEIGHT = (1L << 53) - 1;

    private static final String ARCHIVE = "archive";

    public static final ValueType<String> TEXT = new ValueType<>(SettingTypes::text, SettingTypes::quoted);
    public static final ValueType<Path> PATH =
            new ValueType<>(text -> Path.of(text(text)), path -> quoted(path.toString()));
    public static final ValueType<URI> PAGE_URL = new ValueType<>(SettingTypes::pageUrl, url -> quoted(url.toString()));
    static final ValueType<Integer> PORT = new ValueType<>(SettingTypes::port, String::valueOf);
    public static final ValueType<Integer> COUNT =
            new ValueType<>(text -> (int) number(text, 1, MAX_COUNT, "not a whole number"), String::valueOf);
    static final ValueType<Height> HEIGHT =
            new ValueType<>(text -> new Height(number(text, 1, MAX_HEIGHT, "not a whole number")), String::valueOf);
    public static final ValueType<Boolean> FLAG = new ValueType<>(SettingTypes::flag, String::valueOf);
    static final ValueType<InetAddress> ADDRESS =
            new ValueType<>(SettingTypes::address, address -> quoted(address.getHostAddress()));
    static final ValueType<String> DEVELOPMENT_KEY =
            new ValueType<>(SettingTypes::developmentKey, SettingTypes::quoted);
    static final ValueType<NodeConfig.Peers> PEERS = either(NodeConfig.Peers.MEMBERS, NodeConfig.Peers.OPEN);
    static final ValueType<NodeConfig.Sync> SYNC = either(NodeConfig.Sync.BLOCKS, NodeConfig.Sync.SNAPSHOT);
    static final ValueType<NodeConfig.Compiler> COMPILER =
            either(NodeConfig.Compiler.QUICK, NodeConfig.Compiler.OPTIMIZING);
    static final ValueType<Optional<Integer>> PRUNING = new ValueType<>(
            SettingTypes::pruning, kept -> kept.map(String::valueOf).orElseGet(() -> quoted(ARCHIVE)));
    static final ValueType<MemoryBudget> MEMORY =
            new ValueType<>(MemoryBudget::parse, memory -> quoted(memory.toString()));
    static final ValueType<TrustedBlock> TRUSTED_BLOCK =
            new ValueType<>(SettingTypes::trustedBlock, trustedBlock -> quoted(trustedBlock.toString()));
    static final ValueType<LogConfig.Format> LOG_FORMAT = either(LogConfig.Format.TEXT, LogConfig.Format.JSON);
    public static final ValueType<List<String>> LIST = new ValueType<>(
            SettingTypes::list,
            items -> items.stream().map(SettingTypes::quoted).collect(Collectors.joining(", ", "[", "]")));

    private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");
    /** Refuses host names, because reading a configuration must not need a DNS lookup. */
    private static final Pattern IP = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");

    private SettingTypes() {}

    /**
     * Reads and writes values of one type.
     *
     * @param reader throws IllegalArgumentException with the problem as its message
     * @param writer returns the value in TOML
     */
    public record ValueType<T>(Function<String, T> reader, Function<T, String> writer) {}

    /** A choice between two keywords. */
    private static <E extends Enum<E>> ValueType<E> either(E first, E second) {
        return new ValueType<>(
                text -> Stream.of(first, second)
                        .filter(value -> word(value).equals(text))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("is neither " + word(first) + " nor " + word(second))),
                value -> quoted(word(value)));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static String text(String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException("is empty");
        }
        return text;
    }

    private static URI pageUrl(String text) {
        String problem = "is not a URL such as https://node.example.org, without a user name, query or fragment";
        if (!text.matches("https?://[^/?#@][^?#@]*")) {
            throw new IllegalArgumentException(problem);
        }
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    /** @param what describes a text that is no number at all */
    private static long number(String text, long min, long max, String what) {
        String advice = ": give a number from " + min + " to " + max;
        if (!INTEGER.matcher(text).matches()) {
            throw new IllegalArgumentException("is " + what + advice);
        }
        BigInteger number = new BigInteger(text);
        if (number.compareTo(BigInteger.valueOf(min)) < 0) {
            throw new IllegalArgumentException("is too small" + advice);
        }
        if (number.compareTo(BigInteger.valueOf(max)) > 0) {
            throw new IllegalArgumentException("is too large" + advice);
        }
        return number.longValueExact();
    }

    private static int port(String text) {
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > MAX_PORT) {
            throw new IllegalArgumentException("is not a port: give a number from 0 to " + MAX_PORT);
        }
        return Integer.parseInt(text);
    }

    private static Optional<Integer> pruning(String text) {
        if (text.equals(ARCHIVE)) {
            return Optional.empty();
        }
        int min = NodeConfig.Storage.MIN_KEPT;
        return Optional.of((int) number(text, min, MAX_COUNT, "neither \"" + ARCHIVE + "\" nor a number of blocks"));
    }

    private static TrustedBlock trustedBlock(String text) {
        try {
            return TrustedBlock.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "is not HEIGHT:ID, a block's height and its id of 64 hexadecimal digits", e);
        }
    }

    private static boolean flag(String text) {
        return switch (text) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw new IllegalArgumentException("is neither true nor false");
        };
    }

    private static InetAddress address(String text) {
        if (!IP.matcher(text).matches()) {
            throw new IllegalArgumentException("is not an IP address, such as 0.0.0.0 or ::1");
        }
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("is not an IP address, such as 0.0.0.0 or ::1", e);
        }
    }

    private static String developmentKey(String text) {
        if (DevelopmentKeys.byName(text).isEmpty()) {
            List<String> names =
                    Stream.of(DevelopmentKeys.values()).map(DevelopmentKeys::id).toList();
            throw new IllegalArgumentException("is not a development key; " + Nearest.hint(text, names));
        }
        return text;
    }

    private static List<String> list(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c < ' ' || c == 0x7f) {
                out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        return out.append('"').toString();
    }
}
