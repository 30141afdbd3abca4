package io.quorate.node.log;

import io.quorate.api.version.BuildInfo;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Transport;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.health.Tolerance;
import io.quorate.node.health.ValidatorNames;
import io.quorate.node.memory.MachineMemory;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The first lines of a node's log: its version, name and chain, its validators, whether it votes, and its memory. */
public final class StartupLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private StartupLog() {}

    /** The very first line, which needs neither the chain nor a key. */
    public static void writeVersion() {
        LOG.info("quorate {} on Java {}", BuildInfo.CURRENT, Runtime.version());
    }

    public static void write(
            NodeConfig config, ValidatorSet set, ValidatorNames names, SignatureScheme votes, VotingKeys validator) {
        Genesis genesis = config.genesis();
        Tolerance tolerance = Tolerance.of(set);
        LOG.info("this is {}, on chain {} ({})", config.identity().name(), genesis.name(), genesis.chain());
        if (config.isAliceByDefault()) {
            LOG.atLevel(config.network().bootnodes().isEmpty() ? Level.INFO : Level.WARN)
                    .log(
                            "no keys were named, so this node has those of alice, the only validator of the chain dev. To join a chain on which alice already runs, add --bob");
        }
        LOG.info(
                "validators: {} with power {}; a quorum is {}; signatures {} by {}",
                set.size(),
                set.total(),
                set.total().leastQuorum(),
                votes.id(),
                SignatureSchemes.library(votes.id()));
        LOG.atLevel(tolerance.toleratesNoByzantineFault() ? Level.WARN : Level.INFO)
                .log(tolerance.text(names));
        validator
                .in(set)
                .or(() -> validator.held().stream().findFirst())
                .ifPresentOrElse(
                        key -> LOG.info(
                                set.indexOf(key).isPresent()
                                        ? "votes with consensus key {}"
                                        : "holds consensus key {}, and votes only once the validator set names it: see quorate validator status",
                                key.brief()),
                        () -> LOG.info(
                                config.voting().signer().isPresent()
                                        ? "follows the chain, and votes once its signer serves it"
                                        : "follows the chain without voting"));
        LOG.info("memory {}", config.memory().describe(Runtime.getRuntime().maxMemory()));
        config.memory()
                .shortage(MachineMemory.read())
                .map(MemoryBudget.Shortage::warning)
                .ifPresent(LOG::warn);
    }

    /** Warns of features that are unavailable but do not prevent the start. */
    public static void writeOmissions(NodeConfig config, PeerId own) {
        if (Transport.BEST.equals(Transport.NIO) && "Linux".equals(System.getProperty("os.name"))) {
            LOG.warn(
                    "native libraries do not load from {}, so signatures and TLS are slower: name a writable directory"
                            + " without noexec in QUORATE_JAVA_OPTS=-Djava.io.tmpdir=DIR",
                    System.getProperty("java.io.tmpdir"));
        }
        config.network().bootnodes().stream()
                .filter(address -> address.endsWith(own.text()))
                .forEach(address -> LOG.info(
                        "bootnode {} has this node's own key and is not dialled: if this machine is a copy of that"
                                + " one, give it a new base path and keys of its own",
                        address));
    }
}
