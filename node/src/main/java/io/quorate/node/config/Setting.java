package io.quorate.node.config;

import ch.qos.logback.classic.Level;
import io.quorate.api.application.Applications;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Height;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A setting that the operator can change. It has the same name in all layers: {@code rpc-port} in TOML,
 * {@code --rpc-port} as an option, {@code QUORATE_RPC_PORT} in the environment.
 *
 * @param <T> type of the value
 * @param name the name in TOML; the command-line option has two dashes before it
 * @param placeholder for the value in usage texts; empty if the option takes no value
 * @param byDefault the default as text; empty if there is none
 * @param help description in one sentence
 */
public record Setting<T>(
        String name, String placeholder, SettingTypes.ValueType<T> type, Optional<String> byDefault, String help) {
    /** The platform's settings, in the order of their declarations below. */
    private static final List<Setting<?>> OWN = new ArrayList<>();

    static final Setting<String> CHAIN = of(
            "chain",
            "dev|local|local4|local4-pq|FILE",
            SettingTypes.TEXT,
            "The chain: a name, or the path of a genesis file. Required, except that development keys such as --alice default to dev.");
    static final Setting<String> DEVELOPMENT_KEY = of(
            "development-key",
            "alice|...|ferdie",
            SettingTypes.DEVELOPMENT_KEY,
            "Use the publicly known keys of this development member. On the command line, write --alice and so on.");
    static final Setting<Boolean> VALIDATOR = flag("validator", "Run as a validator instead of a full node.");
    static final Setting<String> SIGNER = of(
            "signer",
            "ADDRESS",
            SettingTypes.TEXT,
            "The quorate signer that holds the consensus key, such as /ip4/192.0.2.7/tcp/30444/p2p/PEER_ID.");
    static final Setting<List<String>> OWNER = list(
            "owner",
            "KEY[,KEY...]",
            "The public owner key of this validator's member. The node warns if the chain names another.");
    static final Setting<String> NAME =
            of("name", "NAME", SettingTypes.TEXT, "The node's display name, in logs and to peers.");
    static final Setting<Path> BASE_PATH =
            of("base-path", "DIR", SettingTypes.PATH, "The data directory: keys, blocks, state and signing journal.");
    static final Setting<Boolean> TMP = flag("tmp", "Use a temporary base path, deleted on exit.");
    static final Setting<MemoryBudget> MEMORY = of(
            "memory",
            "SIZE",
            SettingTypes.MEMORY,
            "The memory of the whole process, such as 2GB. Default: a sixth of the machine, or three quarters of a"
                    + " container, from 512MB to 2GB. More than 2GB enlarges the caches of the database.");
    static final Setting<NodeConfig.Compiler> COMPILER = of(
            "compiler",
            "quick|optimizing",
            SettingTypes.COMPILER,
            "Which of Java's compilers run. With quick, a node starts sooner, and needs more processor time for a lasting load. Default: quick with development keys, and otherwise optimizing.");
    static final Setting<Optional<Integer>> PRUNING = of(
            "pruning",
            "archive|N",
            SettingTypes.PRUNING,
            "archive",
            "Which blocks are kept: all of them, or the last N (at least 1000).");
    static final Setting<NodeConfig.Sync> SYNC = of(
            "sync",
            "blocks|snapshot",
            SettingTypes.SYNC,
            "blocks",
            "How a new node syncs: by executing all blocks, or from a snapshot served by its peers.");
    static final Setting<TrustedBlock> TRUSTED = of(
            "trusted",
            "HEIGHT:ID",
            SettingTypes.TRUSTED_BLOCK,
            "A block known to be final. Snapshots are verified from it, and the node stops if its chain has another one.");
    static final Setting<Boolean> DISCARD_HISTORY =
            flag("discard-history", "Let an archive node that is left behind replace all its blocks by a snapshot.");
    static final Setting<Integer> SNAPSHOT_INTERVAL = of(
            "snapshot-interval",
            "N",
            SettingTypes.COUNT,
            "1000",
            "Create a snapshot every N blocks, but at most one in N/100 minutes (no less than 1 and no more than 10).");
    static final Setting<Path> PASSPHRASE_FILE = of(
            "passphrase-file",
            "FILE",
            SettingTypes.PATH,
            "File with the keystore's passphrase in its first line; or set QUORATE_PASSPHRASE.");
    static final Setting<InetAddress> LISTEN_ADDR = of(
            "listen-addr",
            "IP",
            SettingTypes.ADDRESS,
            "The listen address for peer connections. Default: 0.0.0.0; with development keys, 127.0.0.1.");
    static final Setting<Integer> PORT =
            of("port", "PORT", SettingTypes.PORT, "30333", "The listen port for peer connections.");
    static final Setting<Integer> UPLINK = of(
            "uplink",
            "MBIT/S",
            SettingTypes.COUNT,
            "What this node's link to its peers can send, in Mbit/s. Gossip and the answers to members' requests then take at"
                    + " most three quarters of it. Default: no limit.");
    static final Setting<List<String>> PUBLIC_ADDR = list(
            "public-addr",
            "ADDR[,ADDR...]",
            "The address advertised to peers, such as /dns4/node.example.org/tcp/30333. Default: its own "
                    + "addresses.");
    static final Setting<List<String>> MODULE =
            list("module", "FILE.jar", "The jar of a module that the chain's genesis names. May be repeated.");
    static final Setting<List<String>> BOOTNODES = list(
            "bootnodes", "ADDR[,ADDR...]", "Peers to bootstrap from, such as /ip4/127.0.0.1/tcp/30333/p2p/PEER_ID.");
    static final Setting<Boolean> MDNS =
            flag("mdns", "Find this chain's other nodes on the local network, by multicast DNS.");
    static final Setting<List<String>> RESERVED_NODES =
            list("reserved-nodes", "ADDR[,ADDR...]", "Peers that are always connected, unless you ban their member.");
    static final Setting<NodeConfig.Peers> PEERS = of(
            "peers",
            "members|open",
            SettingTypes.PEERS,
            "members",
            "Who may connect: members' nodes, bootnodes and reserved nodes, or everybody.");
    static final Setting<Boolean> RESERVED_ONLY = flag("reserved-only", "Connect only to reserved nodes.");
    static final Setting<Height> HALT_HEIGHT = of(
            "halt-height",
            "N",
            SettingTypes.HEIGHT,
            "Stop cleanly once the block of this height is final and a quorum has it; vote for none above it.");
    static final Setting<Boolean> DOPPELGANGER_CHECK = of(
            "doppelganger-check",
            "",
            SettingTypes.FLAG,
            "Before voting, check whether another node uses this consensus key. A validator that is a quorum by itself "
                    + "also waits for blocks that it may have missed. Default: on, except on development chains.");
    static final Setting<Integer> RPC_PORT =
            of("rpc-port", "PORT", SettingTypes.PORT, "9944", "The port of JSON-RPC and /health.");
    static final Setting<Boolean> RPC_EXTERNAL = flag(
            "rpc-external",
            "Serve RPC on all interfaces, not only on loopback. Needs --rpc-tls-cert or --rpc-behind-proxy.");
    static final Setting<Path> RPC_TLS_CERT = of(
            "rpc-tls-cert",
            "FILE",
            SettingTypes.PATH,
            "Serve RPC over TLS with this PEM certificate chain. Reloaded when it changes.");
    static final Setting<Path> RPC_TLS_KEY = of(
            "rpc-tls-key",
            "FILE",
            SettingTypes.PATH,
            "The certificate's private key in PEM, unless it is in the certificate's file.");
    static final Setting<Boolean> RPC_BEHIND_PROXY =
            flag("rpc-behind-proxy", "Declare that a proxy or tunnel in front of the RPC port provides TLS.");
    static final Setting<Boolean> RPC_PUBLIC =
            flag("rpc-public", "Let callers without a token read, and submit transactions that they have signed.");
    static final Setting<Path> RPC_ISSUERS_FILE = of(
            "rpc-issuers-file",
            "FILE",
            SettingTypes.PATH,
            "TOML file with the identity providers whose JWTs may select a token.");
    static final Setting<List<String>> RPC_HOSTS =
            list("rpc-hosts", "NAME[,NAME...]", "Host names allowed in RPC requests, besides those of loopback.");
    static final Setting<List<String>> RPC_ORIGINS =
            list("rpc-origins", "ORIGIN[,ORIGIN...]", "Allowed CORS origins, such as https://example.org.");
    static final Setting<Integer> RPC_CONNECTIONS =
            of("rpc-connections", "N", SettingTypes.COUNT, "1000", "Maximum number of concurrent RPC connections.");
    static final Setting<Path> ACCESS_LOG = of(
            "access-log",
            "DIR",
            SettingTypes.PATH,
            "Write a line for each RPC call and refusal to files in this directory, which take up to 1 GB. Default: no access log.");
    static final Setting<Integer> PROMETHEUS_PORT = of(
            "prometheus-port",
            "PORT",
            SettingTypes.PORT,
            "The port of /metrics. Default: 9615, or a later one if that is in use at the first start, which the node then keeps; with development keys, 9615 for alice, 9616 for bob, and so on.");
    static final Setting<Boolean> PROMETHEUS_EXTERNAL =
            flag("prometheus-external", "Serve metrics on all interfaces, not only on loopback.");
    static final Setting<List<String>> LOG = list(
            "log",
            "LEVEL|TARGET=LEVEL",
            "Log level (error, warn, info, debug, trace, off), globally or for one package, such as p2p=debug. With views=debug, the log shows the proposal, votes and certificates of each view.");
    static final Setting<LogConfig.Format> LOG_FORMAT =
            of("log-format", "text|json", SettingTypes.LOG_FORMAT, "text", "The log format: plain text or JSON lines.");

    private static <T> Setting<T> of(
            String name, String placeholder, SettingTypes.ValueType<T> type, Optional<String> byDefault, String help) {
        Setting<T> setting = new Setting<>(name, placeholder, type, byDefault, help);
        OWN.add(setting);
        return setting;
    }

    private static <T> Setting<T> of(
            String name, String placeholder, SettingTypes.ValueType<T> type, String byDefault, String help) {
        return of(name, placeholder, type, Optional.of(byDefault), help);
    }

    private static <T> Setting<T> of(String name, String placeholder, SettingTypes.ValueType<T> type, String help) {
        return of(name, placeholder, type, Optional.empty(), help);
    }

    private static Setting<Boolean> flag(String name, String help) {
        return of(name, "", SettingTypes.FLAG, "false", help);
    }

    private static Setting<List<String>> list(String name, String placeholder, String help) {
        return of(name, placeholder, SettingTypes.LIST, "", help);
    }

    /** Loaded late, because the classes of applications create settings too. */
    private static final class Linked {
        static final List<Setting<?>> ALL = collect();

        private static List<Setting<?>> collect() {
            List<Setting<?>> all = new ArrayList<>(OWN);
            Applications.all(Configurable.class).forEach(plugin -> all.addAll(all.indexOf(LOG), plugin.settings()));
            return List.copyOf(all);
        }
    }

    /** The settings of the platform and of this program's applications. Those of the log come last. */
    public static List<Setting<?>> all() {
        return Linked.ALL;
    }

    static List<String> names() {
        return all().stream().<String>map(Setting::name).toList();
    }

    static Optional<Setting<?>> byName(String name) {
        return all().stream().filter(setting -> setting.name.equals(name)).findFirst();
    }

    public String variable() {
        return "QUORATE_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    public boolean isFlag() {
        return placeholder.isEmpty();
    }

    boolean isPath() {
        return type.equals(SettingTypes.PATH);
    }

    /** Whether the option can be given more than once. Commas separate values too. */
    public boolean isList() {
        return type.equals(SettingTypes.LIST);
    }

    static Optional<Level> level(String text) {
        return Stream.of(Level.OFF, Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG, Level.TRACE)
                .filter(level -> level.levelStr.equalsIgnoreCase(text))
                .findFirst();
    }
}
