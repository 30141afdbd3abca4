package io.quorate.node.config;

import io.quorate.api.application.Applications;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.http.TlsPaths;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.rocks.RocksLimits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The complete configuration of a node. The values are checked against each other, but files may be missing and ports
 * in use.
 *
 * @param genesis the chain
 * @param modules the jars of its modules
 * @param settings from which applications read their own
 */
public record NodeConfig(
        Genesis genesis,
        List<Path> modules,
        Identity identity,
        Storage storage,
        Network network,
        Voting voting,
        Rpc rpc,
        Metrics metrics,
        Settings settings,
        LogConfig log,
        MemoryBudget memory,
        RocksLimits storeLimits,
        OptionalInt uplinkMegabits) {
    private static final int METRICS_PORT = 9_615;

    /** An Ed25519 key, or the address of a longer one. */
    private static final Pattern OWNER_ADDRESS = Pattern.compile("\\p{XDigit}{64}(\\p{XDigit}{4})?");

    /**
     * The node's identity.
     *
     * @param name shown in logs and to peers
     * @param development public development keys, allowed only on a development chain; if empty, the keys are in the
     *     keystore under the base path
     * @param validator whether the node votes
     * @param passphraseFile has the keystore's passphrase in its first line
     * @param owners the addresses of the owner keys that may control this node's validator
     */
    public record Identity(
            String name,
            Optional<DevelopmentKeys> development,
            boolean validator,
            Optional<Path> passphraseFile,
            List<PublicKey> owners) {}

    /**
     * The node's data directory.
     *
     * @param basePath created if missing
     * @param temporary whether the directory is deleted when the node stops
     * @param kept number of the newest blocks that are kept, at least {@link #MIN_KEPT}; empty if all are
     * @param snapshotInterval number of heights between two snapshots
     * @param sync how a store without blocks is filled
     * @param discardHistory whether even an archive node may replace its blocks by a snapshot
     * @param trusted a block that the operator knows to be final
     */
    public record Storage(
            Path basePath,
            boolean temporary,
            Optional<Integer> kept,
            int snapshotInterval,
            Sync sync,
            boolean discardHistory,
            Optional<TrustedBlock> trusted) {
        /** Peers that catch up, receipts and subscriptions need recent blocks. */
        public static final int MIN_KEPT = 1_000;

        /** Whether the node replaces its blocks with a snapshot when it is left behind. */
        public SyncConfig.History history() {
            if (kept.isPresent() || discardHistory) {
                return SyncConfig.History.DISCARD;
            }
            return sync == Sync.SNAPSHOT ? SyncConfig.History.KEEP_ONCE_SYNCED : SyncConfig.History.KEEP;
        }

        /**
         * Heights between the snapshots for peers. The blocks after the newest are never pruned, so it must be recent.
         */
        public int servedSnapshotInterval() {
            return Math.min(snapshotInterval, kept.orElse(snapshotInterval));
        }

        /**
         * The time between scheduled snapshots on a busy chain: a minute for each 100 blocks of the interval, from 1 to
         * 10. With whole minutes, a node offers only heights that a node with a spacing of one minute offers too.
         */
        public Duration snapshotSpacing() {
            return Duration.ofMinutes(Math.max(1, Math.min(10, snapshotInterval / 100)));
        }
    }

    /** How a new node gets the state of the chain. */
    public enum Sync {
        /** It executes all blocks. */
        BLOCKS,
        /** It fetches a snapshot from peers, and executes the blocks after it. */
        SNAPSHOT
    }

    /** Which of Java's compilers run. {@link LaunchOptions} reads this setting before the node starts. */
    public enum Compiler {
        /** Only the quick one. */
        QUICK,
        /** The optimizing one as well. */
        OPTIMIZING
    }

    /** Who may connect to a node: network.md, Admission. */
    public enum Peers {
        /** Members' nodes, and the peers that the operator named. */
        MEMBERS,
        /** Everybody. */
        OPEN
    }

    /**
     * Settings of the peer-to-peer network.
     *
     * @param listen port 0 picks a free port
     * @param announced multiaddresses advertised to peers; empty for the node's own
     * @param bootnodes multiaddresses, each with its peer id
     * @param reserved multiaddresses of peers that stay connected, each with its peer id
     * @param reservedOnly whether to connect to reserved peers only
     * @param mdns whether to look for peers on the local network
     */
    public record Network(
            InetSocketAddress listen,
            List<String> announced,
            List<String> bootnodes,
            List<String> reserved,
            boolean reservedOnly,
            boolean mdns,
            Peers peers) {
        public Network {
            announced = List.copyOf(announced);
            bootnodes = List.copyOf(bootnodes);
            reserved = List.copyOf(reserved);
        }
    }

    /**
     * Settings that change how the node takes part in consensus.
     *
     * @param doppelgangerCheck whether to listen for votes by this node's own key before the first vote
     * @param haltHeight the node stops at this height
     * @param signer the address of the signer, with its peer id
     */
    public record Voting(boolean doppelgangerCheck, Optional<Height> haltHeight, Optional<Multiaddr> signer) {}

    /**
     * Settings of the RPC server.
     *
     * @param listen port 0 picks a free port
     * @param tls empty if the node speaks only plain HTTP
     * @param behindProxy whether the operator says that a proxy provides TLS
     * @param isPublic whether callers without a token may read and submit
     * @param hosts accepted host names besides those of the loopback interface
     * @param origins web origins that may call
     * @param connections maximum number of simultaneous connections
     * @param issuersFile names the identity providers
     * @param accessLog the directory of the access log
     */
    public record Rpc(
            InetSocketAddress listen,
            Optional<TlsPaths> tls,
            boolean behindProxy,
            boolean isPublic,
            List<String> hosts,
            List<String> origins,
            int connections,
            Optional<Path> issuersFile,
            Optional<Path> accessLog) {
        public Rpc {
            hosts = List.copyOf(hosts);
            origins = List.copyOf(origins);
        }

        /** Whether other machines can call. */
        public boolean isExposed() {
            return behindProxy || !listen.getAddress().isLoopbackAddress();
        }
    }

    /**
     * Settings of the metrics server.
     *
     * @param listen port 0 picks a free port
     * @param fallback where the search for a free port begins if that one is in use; empty if the operator chose it
     */
    public record Metrics(InetSocketAddress listen, OptionalInt fallback) {
        /** Whether the node must have exactly the port of {@link #listen}. */
        public boolean fixed() {
            return fallback.isEmpty();
        }
    }

    /**
     * Builds the configuration from the settings.
     *
     * @param environment used to find the home directory
     * @throws OperatorException with all errors
     */
    public static NodeConfig of(Settings settings, Map<String, String> environment) {
        Problems problems = new Problems();
        Optional<NodeConfig> config = draft(settings, environment, problems);
        problems.requireNone();
        return config.orElseThrow();
    }

    /**
     * Like {@link #of}, but adds the errors to {@code problems}. If there are any, no node may run with the result,
     * which only serves to look for further problems. It is empty if the chain or the base path is unknown.
     */
    public static Optional<NodeConfig> draft(Settings settings, Map<String, String> environment, Problems problems) {
        Optional<Genesis> genesis = problems.attempt(() -> genesis(settings));
        Identity identity =
                identity(settings, genesis, () -> standardPath(genesis.orElseThrow(), environment), problems);
        Network network = new Network(
                new InetSocketAddress(listenAddress(settings, identity), settings.get(Setting.PORT)),
                settings.get(Setting.PUBLIC_ADDR),
                settings.get(Setting.BOOTNODES),
                settings.get(Setting.RESERVED_NODES),
                settings.get(Setting.RESERVED_ONLY),
                settings.get(Setting.MDNS),
                settings.get(Setting.PEERS));
        if (network.peers() == Peers.OPEN && identity.validator()) {
            problems.add(settings.origin(Setting.PEERS)
                    + ": a validator accepts only members' nodes: serve the public from a full node with --peers open");
        }
        if (network.reservedOnly() && network.reserved().isEmpty()) {
            problems.add(settings.origin(Setting.RESERVED_ONLY)
                    + ": without reserved nodes this node would have no peers: list them with --reserved-nodes");
        }
        if (network.reservedOnly() && network.mdns()) {
            problems.add(settings.origin(Setting.MDNS)
                    + ": with --reserved-only this node ignores discovered peers: remove one of the two options");
        }
        Voting voting = new Voting(
                // consensus.md, Persist before send: the default is on, except for development chains
                settings.find(Setting.DOPPELGANGER_CHECK)
                        .orElse(genesis.filter(Genesis::development).isEmpty()),
                settings.find(Setting.HALT_HEIGHT),
                signer(settings, identity, problems));
        Rpc rpc = new Rpc(
                listen(settings.get(Setting.RPC_EXTERNAL), settings.get(Setting.RPC_PORT)),
                tls(settings, problems),
                settings.get(Setting.RPC_BEHIND_PROXY),
                settings.get(Setting.RPC_PUBLIC),
                settings.get(Setting.RPC_HOSTS),
                settings.get(Setting.RPC_ORIGINS),
                settings.get(Setting.RPC_CONNECTIONS),
                settings.find(Setting.RPC_ISSUERS_FILE),
                settings.find(Setting.ACCESS_LOG));
        Metrics metrics =
                metrics(settings, identity, genesis.filter(Genesis::development).isPresent());
        checkPorts(settings, problems);
        checkAddresses(settings, Setting.PUBLIC_ADDR, false, problems);
        if (network.announced().size() > PeerRecord.MAX_ADDRESSES) {
            problems.add(
                    settings.origin(Setting.PUBLIC_ADDR) + ": name " + PeerRecord.MAX_ADDRESSES + " addresses at most");
        }
        checkAddresses(settings, Setting.BOOTNODES, true, problems);
        checkAddresses(settings, Setting.RESERVED_NODES, true, problems);
        Applications.all(Configurable.class).forEach(plugin -> plugin.checkSettings(settings, problems));
        LogConfig log = log(settings, problems);
        Optional<Storage> place =
                genesis.flatMap(chain -> problems.attempt(() -> storage(settings, chain, identity, environment)));
        MemoryBudget memory = settings.get(Setting.MEMORY);
        return place.map(storage -> new NodeConfig(
                genesis.orElseThrow(),
                settings.get(Setting.MODULE).stream().map(Path::of).toList(),
                identity,
                storage,
                network,
                voting,
                rpc,
                metrics,
                settings,
                log,
                memory,
                RocksLimits.within(memory.store() - memory.restorer()),
                settings.find(Setting.UPLINK).stream()
                        .mapToInt(Integer::intValue)
                        .findFirst()));
    }

    private static Genesis genesis(Settings settings) {
        String remedy = "give --chain FILE, or chain = \"FILE\" in the settings, with the path of the genesis file;"
                + " for a development chain, give --chain dev";
        return Chains.load(chain(settings).orElseThrow(() -> OperatorException.usage("no chain is named: " + remedy)));
    }

    /** A development chain lets local callers administer the node, so only development keys may imply one. */
    private static Optional<String> chain(Settings settings) {
        return settings.find(Setting.CHAIN)
                .or(() -> settings.find(Setting.DEVELOPMENT_KEY).map(keys -> "dev"));
    }

    /** Whether the node has the keys of alice only because it is on the chain {@code dev} and was given no others. */
    public boolean isAliceByDefault() {
        return identity.development().isPresent() && !settings.isGiven(Setting.DEVELOPMENT_KEY);
    }

    /** Each development name has a port of its own, which other nodes pass over when they search for a free one. */
    private static Metrics metrics(Settings settings, Identity identity, boolean developmentChain) {
        boolean external = settings.get(Setting.PROMETHEUS_EXTERNAL);
        Optional<Integer> chosen = settings.find(Setting.PROMETHEUS_PORT);
        if (chosen.isPresent()) {
            return new Metrics(listen(external, chosen.get()), OptionalInt.empty());
        }
        List<DevelopmentKeys> names = List.of(DevelopmentKeys.values());
        int own = METRICS_PORT + identity.development().map(names::indexOf).orElse(0);
        return new Metrics(listen(external, own), OptionalInt.of(METRICS_PORT + (developmentChain ? names.size() : 1)));
    }

    private static Identity identity(
            Settings settings, Optional<Genesis> genesis, Supplier<Path> standardPath, Problems problems) {
        Optional<DevelopmentKeys> keys = settings.find(Setting.DEVELOPMENT_KEY).flatMap(DevelopmentKeys::byName);
        boolean validator = settings.get(Setting.VALIDATOR);
        // The chain "dev" has one validator, alice: unless told otherwise, a node on that chain is alice and votes.
        if (chain(settings).equals(Optional.of("dev"))) {
            boolean byDefault = !settings.isGiven(Setting.VALIDATOR);
            if (keys.isEmpty() && (byDefault || (validator && !hasConsensusKey(settings, standardPath)))) {
                keys = Optional.of(DevelopmentKeys.ALICE);
            }
            validator |= byDefault && keys.equals(Optional.of(DevelopmentKeys.ALICE));
        }
        // validators.md, Keys
        if (keys.isPresent() && genesis.isPresent() && !genesis.get().development()) {
            problems.add(settings.origin(Setting.DEVELOPMENT_KEY) + ": these keys are public, and the chain "
                    + genesis.get().name() + " is not marked as a development chain: use keys of your own"
                    + " (quorate key generate)");
        }
        String name =
                settings.find(Setting.NAME).orElse(keys.map(DevelopmentKeys::id).orElse("quorate"));
        if (name.length() > 64) {
            problems.add(settings.origin(Setting.NAME) + ": a name has at most 64 characters");
        }
        List<PublicKey> owners = new ArrayList<>(owners(settings, problems));
        if (keys.isPresent() && genesis.isPresent()) {
            owners.add(keys.get().owner(Chains.votes(genesis.get())).publicKey().address());
        }
        return new Identity(name, keys, validator, settings.find(Setting.PASSPHRASE_FILE), List.copyOf(owners));
    }

    /** Everybody knows the development keys, so a node that uses them keeps other machines out by default. */
    private static InetAddress listenAddress(Settings settings, Identity identity) {
        String byDefault = identity.development().isPresent() ? "127.0.0.1" : "0.0.0.0";
        return settings.find(Setting.LISTEN_ADDR)
                .orElseGet(() -> SettingTypes.ADDRESS.reader().apply(byDefault));
    }

    private static Optional<Multiaddr> signer(Settings settings, Identity identity, Problems problems) {
        try {
            Optional<Multiaddr> signer = settings.find(Setting.SIGNER).map(Multiaddr::parse);
            if (signer.filter(address -> address.peer().isEmpty()).isPresent()) {
                problems.add(
                        settings.origin(Setting.SIGNER)
                                + ": the address lacks the signer's peer id: add /p2p/PEER_ID, which quorate signer show prints");
            }
            if (signer.isPresent() && !identity.validator()) {
                problems.add(settings.origin(Setting.SIGNER) + ": only a validator has a signer: add --validator");
            }
            return signer;
        } catch (IllegalArgumentException e) {
            problems.add(settings.origin(Setting.SIGNER) + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    private static List<PublicKey> owners(Settings settings, Problems problems) {
        List<PublicKey> owners = new ArrayList<>();
        for (String text : settings.get(Setting.OWNER)) {
            if (OWNER_ADDRESS.matcher(text).matches()) {
                owners.add(PublicKey.fromHex(text));
            } else {
                problems.add(
                        settings.origin(Setting.OWNER)
                                + ": expected the public owner key that quorate member new printed, 64 or 68 hexadecimal digits");
            }
        }
        return List.copyOf(owners);
    }

    /** An operator who joined with a key of their own must not vote as alice. */
    private static boolean hasConsensusKey(Settings settings, Supplier<Path> standardPath) {
        Path basePath = settings.find(Setting.BASE_PATH).orElseGet(standardPath);
        return !settings.get(Setting.TMP)
                && FileErrors.exists(NodeKeys.directory(basePath).resolve(KeyPurpose.CONSENSUS.id() + ".json"));
    }

    private static InetSocketAddress listen(boolean external, int port) {
        return external ? new InetSocketAddress(port) : new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** rpc-access.md, TLS: RPC beyond loopback needs TLS, or the word that a proxy provides it. */
    private static Optional<TlsPaths> tls(Settings settings, Problems problems) {
        Optional<Path> certificate = settings.find(Setting.RPC_TLS_CERT);
        Optional<Path> key = settings.find(Setting.RPC_TLS_KEY);
        if (certificate.isEmpty() && key.isPresent()) {
            problems.add(settings.origin(Setting.RPC_TLS_KEY) + ": a key needs its certificate: give --rpc-tls-cert");
        } else if (certificate.isEmpty()
                && settings.get(Setting.RPC_EXTERNAL)
                && !settings.get(Setting.RPC_BEHIND_PROXY)) {
            problems.add(settings.origin(Setting.RPC_EXTERNAL)
                    + ": RPC beyond loopback needs TLS: give --rpc-tls-cert and --rpc-tls-key, or --rpc-behind-proxy if a"
                    + " proxy provides it");
        }
        return certificate.map(chain -> new TlsPaths(chain, key.orElse(chain)));
    }

    private static void checkPorts(Settings settings, Problems problems) {
        List<Setting<Integer>> ports = new ArrayList<>(List.of(Setting.PORT, Setting.RPC_PORT));
        if (settings.isGiven(Setting.PROMETHEUS_PORT)) {
            ports.add(Setting.PROMETHEUS_PORT); // otherwise the metrics server finds a free port itself
        }
        Ports.checkDistinct(
                ports.stream()
                        .map(port -> Map.entry("--" + port.name(), settings.get(port)))
                        .toList(),
                problems);
    }

    private static void checkAddresses(
            Settings settings, Setting<List<String>> setting, boolean needPeer, Problems problems) {
        for (String text : settings.get(setting)) {
            try {
                if (Multiaddr.parse(text).peer().isEmpty() && needPeer) {
                    problems.add(settings.origin(setting) + ": address " + text
                            + " lacks its peer id: add /p2p/PEER_ID at the end");
                }
            } catch (IllegalArgumentException e) {
                problems.add(settings.origin(setting) + ": " + e.getMessage());
            }
        }
    }

    /** The settings of the log alone, which are needed before the chain is read. Adds their problems. */
    public static LogConfig log(Settings settings, Problems problems) {
        String level = "info";
        SortedMap<String, String> targets = new TreeMap<>();
        for (String item : settings.get(Setting.LOG)) {
            String[] parts = item.split("=", 2);
            String wanted = parts[parts.length - 1];
            if (Setting.level(wanted).isEmpty()) {
                problems.add(settings.origin(Setting.LOG) + ": \"" + item
                        + "\" is neither LEVEL nor TARGET=LEVEL; levels are error, warn, info, debug, trace, off");
            } else if (parts.length == 1) {
                level = wanted;
            } else {
                targets.put(parts[0], wanted);
            }
        }
        return new LogConfig(level, targets, settings.get(Setting.LOG_FORMAT));
    }

    private static Storage storage(
            Settings settings, Genesis genesis, Identity identity, Map<String, String> environment) {
        Optional<Integer> kept = settings.get(Setting.PRUNING);
        int interval = settings.get(Setting.SNAPSHOT_INTERVAL);
        Sync sync = settings.get(Setting.SYNC);
        boolean discardHistory = settings.get(Setting.DISCARD_HISTORY);
        Optional<TrustedBlock> trusted = settings.find(Setting.TRUSTED);
        if (settings.get(Setting.TMP)) {
            Path directory = Path.of(System.getProperty("java.io.tmpdir"));
            // The process id is not unique: in a container it is always the same, and an earlier run may have left its
            // directory.
            String name =
                    "quorate-" + ProcessHandle.current().pid() + "-" + Long.toHexString(new SecureRandom().nextLong());
            return new Storage(directory.resolve(name), true, kept, interval, sync, discardHistory, trusted);
        }

        Path basePath = settings.find(Setting.BASE_PATH)
                .orElseGet(() -> standardPath(genesis, environment)
                        .resolve(identity.development().map(DevelopmentKeys::id).orElse("")))
                .toAbsolutePath();
        return new Storage(basePath, false, kept, interval, sync, discardHistory, trusted);
    }

    private static Path standardPath(Genesis genesis, Map<String, String> environment) {
        return dataHome(environment).resolve(genesis.name());
    }

    /** The user's data directory: {@code ~/.local/share/quorate}, unless the environment overrides it. */
    public static Path dataHome(Map<String, String> environment) {
        return Optional.ofNullable(environment.get("XDG_DATA_HOME"))
                .filter(text -> !text.isEmpty())
                .map(text -> UserPath.of(text, Path.of(""), environment))
                .or(() -> Optional.of(Path.of(System.getProperty("user.home"), ".local", "share"))
                        .filter(Path::isAbsolute))
                .orElseThrow(() -> OperatorException.usage(
                        "this user has no home directory: set HOME, or give a node its --base-path"))
                .resolve("quorate");
    }
}
