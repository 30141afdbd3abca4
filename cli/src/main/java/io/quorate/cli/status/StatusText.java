package io.quorate.cli.status;

import io.quorate.api.governance.UpgradeText;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.FirstBlock;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.FreeSpace;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.SilentValidator;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.api.rpc.GovernanceAnswers.Upgrades;
import io.quorate.api.rpc.NodeAnswers.Peer;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.api.version.BuildInfo;
import io.quorate.cli.rpc.PendingText;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.node.health.Tolerance;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats a node's status, including whether each validator is connected and voting.
 *
 * @param url the node's address
 * @param all what the node has answered
 * @param ledger empty if the node cannot read its state
 */
record StatusText(String url, Answers all, Optional<LedgerSource.Summary> ledger) {
    private static final Columns PEERS = new Columns("  %-10s %-8s height %-8s in %-8s out %-8s %s%s");
    private static final Columns VALIDATORS = new Columns("  %-10s power %-6s %s");

    /** A peer sends something every 5 s (network.md, Defence). */
    private static final long SILENT_MILLIS = 10_000;

    record Answers(
            @Doc("of consensus.state") ConsensusReport consensus,
            @Doc("of consensus.health") Health health,
            @Doc("of consensus.validators") Validators validators,
            @Doc("of net.peers") Peers network,
            @Doc("if the state can be read") Optional<JsonNode> summary,

            @Doc("of chain.upgrade, if one is scheduled") Optional<Upgrade> upgrade,

            @Doc("the last block of the previous epoch, as HEIGHT:ID for --trusted; pruning keeps such a block")
            Optional<String> trustedBlock,

            @Doc("the changes that wait for the end of an epoch, each with its time, if there are any")
            Optional<List<String>> pending) {}

    /** Asks the node. */
    static StatusText of(RpcClient client, List<LedgerSource> sources)
            throws RpcErrorException, IOException, InterruptedException {
        ConsensusReport consensus = client.tryCall("consensus.state", Json.object(), ConsensusReport.class);
        Health health = client.tryCall("consensus.health", Json.object(), Health.class);
        Validators validators = client.tryCall("consensus.validators", Json.object(), Validators.class);
        Peers peers = client.tryCall("net.peers", Json.object(), Peers.class);
        Optional<LedgerSource.Summary> ledger = readLedger(client.with(Consistency.STALE), sources);
        Optional<Upgrade> upgrade =
                read(client, "chain.upgrade", Json.object(), Upgrades.class).flatMap(Upgrades::upgrade);
        ObjectNode epoch = Json.object().put("epoch", consensus.epoch().number());
        Optional<String> trusted = consensus.epoch().equals(Epoch.ZERO)
                ? Optional.empty()
                : read(client, "chain.epoch", epoch, FirstBlock.class)
                        .filter(start -> !start.height().equals(Height.ZERO)) // genesis needs no trust
                        .map(start -> new TrustedBlock(start.height(), start.blockId()).toString());
        List<String> pending = PendingText.lines(validators, Instant.now());
        Answers all = new Answers(
                consensus,
                health,
                validators,
                peers,
                ledger.map(LedgerSource.Summary::json),
                upgrade,
                trusted,
                Optional.of(pending).filter(any -> !any.isEmpty()));
        return new StatusText(client.shown(), all, ledger);
    }

    /** Empty if the node cannot read its state, as when its disk hangs. The rest of the status is needed most then. */
    private static <T extends Record> Optional<T> read(
            RpcClient client, String method, ObjectNode parameters, Class<T> type)
            throws IOException, InterruptedException {
        try {
            return Optional.of(client.with(Consistency.STALE).tryCall(method, parameters, type));
        } catch (RpcErrorException e) {
            return Optional.empty();
        }
    }

    private static Optional<LedgerSource.Summary> readLedger(RpcClient client, List<LedgerSource> sources)
            throws IOException, InterruptedException {
        try {
            return Optional.of(
                    sources.isEmpty() ? stateRoot(client) : sources.getFirst().read(client));
        } catch (RpcErrorException e) {
            return e.code() == ErrorCode.METHOD_NOT_FOUND.number() && !sources.isEmpty()
                    ? readLedger(client, sources.subList(1, sources.size()))
                    : Optional.empty();
        }
    }

    /** What every node can say of its ledger. */
    private static LedgerSource.Summary stateRoot(RpcClient client)
            throws RpcErrorException, IOException, InterruptedException {
        ChainId chain = new QuorateClient(client.connection()).chain();
        Head head = client.tryCall("chain.head", Json.object(), Head.class);
        String contents = "state root " + shortened(head.header().stateRoot().toHex());
        return new LedgerSource.Summary(
                Optional.empty(), chain, contents, Json.object().put("chainId", chain.toString()));
    }

    /** The status in one line, for a log. */
    String summary() {
        ConsensusReport state = all.consensus();
        return self(state, all.health()) + ": height " + state.finalizedHeight() + ", view " + state.epoch() + "/"
                + state.view() + ", " + all.network().peers().size() + " peers";
    }

    List<String> lines() {
        return lines(OptionalDouble.empty());
    }

    List<String> lines(OptionalDouble blocksPerSecond) {
        ConsensusReport state = all.consensus();
        List<String> lines = new ArrayList<>();
        lines.add("node        " + self(state, all.health()) + signing() + " at " + url);
        lines.add("version     "
                + new BuildInfo(all.health().version(), all.health().commit()));
        ledger.ifPresent(summary -> lines.add(
                "chain       " + summary.chain().map(name -> name + ", ").orElse("") + "id "
                        + shortened(summary.chainId().toString())));
        lines.add("height      " + state.finalizedHeight() + " final"
                + (blocksPerSecond.isPresent()
                        ? String.format(Locale.ROOT, ", %.1f blocks/s", blocksPerSecond.getAsDouble())
                        : "")
                + (state.syncTarget().isPresent()
                        ? (is(Progress.LEFT_BEHIND) ? ", its peers are at " : ", catching up to ")
                                + state.syncTarget().orElseThrow()
                        : ""));
        all.trustedBlock().ifPresent(block -> lines.add("trusted     " + block));
        haltLine(all.health()).ifPresent(lines::add);
        lines.add("consensus   epoch " + state.epoch() + ", view " + state.view() + ", leader "
                + state.leader().label() + ", waiting for " + state.waitingFor());
        Diagnosis diagnosis = new Diagnosis(all.health());
        lines.add("health      " + diagnosis.summary());
        lines.addAll(diagnosis.findingLines());
        lines.add("mempool     " + state.pendingTransactions() + " transactions, " + state.pendingBytes() + " bytes");
        all.health().diskSpace().ifPresent(space -> lines.add("disk        " + diskSpace(space)));
        lines.add(ledger.map(summary -> "ledger      " + summary.contents())
                .orElse("ledger      unavailable: see quorate diagnose"));
        all.upgrade().ifPresent(upgrade -> addUpgrade(upgrade, lines));
        all.pending().ifPresent(changes -> changes.forEach(change -> lines.add("pending     " + change)));
        addValidators(lines);
        addPeers(lines);
        return lines;
    }

    static String diskSpace(FreeSpace space) {
        String sizes = PeersCommand.bytes(space.freeBytes()) + " free, with a reserve of "
                + PeersCommand.bytes(space.reserveBytes());
        return sizes
                + space.fullInMillis()
                        .map(millis -> "; at the present rate it is full " + roughly(Duration.ofMillis(millis)))
                        .orElse("");
    }

    private static String roughly(Duration time) {
        if (time.toDays() >= 2 * 365) {
            return "in about " + time.toDays() / 365 + " years";
        }
        if (time.toDays() >= 2) {
            return "in about " + time.toDays() + " days";
        }
        return time.toHours() >= 2 ? "in about " + time.toHours() + " hours" : "within two hours";
    }

    /** The line that shows an armed halt height. */
    static Optional<String> haltLine(Health health) {
        return health.haltHeight()
                .map(height -> "halt        this node stops at height " + height + " (--halt-height)");
    }

    /** A node's role in the validator set: a validator has an index, and may have no name. */
    static String self(ConsensusReport state, Health health) {
        return switch (signing(health)) {
            case STOPPED -> "a stopped node";
            case WRONG_KEY -> "a validator without its key (see quorate diagnose)";
            default ->
                state.self().isPresent()
                        ? state.self().orElseThrow().label()
                        : signing(health).isOfSigner() ? "a validator" : "full node";
        };
    }

    private static NodeSigning signing(Health health) {
        return NodeSigning.valueOf(health.signing());
    }

    private String signing() {
        NodeSigning signing = signing(all.health());
        return switch (signing) {
            case NO_VALIDATOR, WRONG_KEY, STOPPED -> "";
            default -> ", which " + signing.text() + ",";
        };
    }

    /** Whether a peer's connection is most likely broken, though it is not closed yet. */
    static boolean isSilent(Peer peer) {
        return peer.silentMillis() >= SILENT_MILLIS;
    }

    private static void addUpgrade(Upgrade upgrade, List<String> lines) {
        lines.add("upgrade     " + UpgradeText.plan(upgrade));
        lines.add("            " + UpgradeText.readiness(upgrade));
        upgrade.lacks().ifPresent(lacks -> lines.add("            this node is not ready: " + lacks));
    }

    private void addValidators(List<String> lines) {
        Validators set = all.validators();
        lines.add("validators  power " + set.totalPower() + ", quorum " + set.quorumPower()
                + "; Byzantine faults tolerated: " + toleratedFaults(set) + " of "
                + set.validators().size());
        set.validators()
                .forEach(each -> lines.add(VALIDATORS.row(each.member().label(), each.power(), activity(each))));
    }

    /** The worst case, in which the validators with the most voting power are the Byzantine ones. */
    private int toleratedFaults(Validators set) {
        return all.health()
                .toleratedByzantine()
                .orElseGet(() -> Tolerance.within(
                        set.validators().stream().map(ValidatorLine::power).toList(), set.toleratedPower()));
    }

    private boolean is(Progress progress) {
        return all.health().progress().equals(progress.name());
    }

    /** Whether a validator is connected, and whether it votes. */
    private String activity(ValidatorLine validator) {
        // The votes that a node gets while it is behind are old ones.
        if (is(Progress.STOPPED)
                || is(Progress.DISK_STALLED)
                || is(Progress.UPGRADE_REQUIRED)
                || Stream.of(Progress.values()).filter(Progress::isBehind).anyMatch(this::is)) {
            return "status unknown to this node";
        }
        Health health = all.health();
        if (health.wrongKey().contains(validator.member())) {
            return "running with a key other than the one on chain";
        }
        if (health.notConnected().contains(validator.member())) {
            return "not connected";
        }
        Optional<SilentValidator> silent = health.notVoting().stream()
                .filter(one -> one.member().equals(validator.member()))
                .findFirst();
        if (silent.isPresent()) {
            return "connected, but has not voted for " + seconds(silent.get().silentMillis());
        }
        return validator
                .lastVote()
                .map(vote -> "last vote: " + vote.kind().verb() + " in view " + vote.view() + ", "
                        + seconds(vote.agoMillis()) + " ago")
                .orElse("connected, no vote received in this epoch yet");
    }

    private void addPeers(List<String> lines) {
        List<Peer> peers = all.network().peers();
        lines.add("peers       " + peers.size());
        peers.forEach(peer -> lines.add(PEERS.row(
                peer.validator().orElse("-"),
                peer.direction(),
                peer.finalizedHeight(),
                PeersCommand.bytes(peer.bytesIn()),
                PeersCommand.bytes(peer.bytesOut()),
                peer.address(),
                silence(peer))));
    }

    /** A remark on a silent peer, to follow its address; empty for other peers. */
    static String silence(Peer peer) {
        return isSilent(peer) ? ", last seen " + seconds(peer.silentMillis()) + " ago" : "";
    }

    private static String seconds(long millis) {
        return millis / 1_000 + " s";
    }

    private static String shortened(String hash) {
        return hash.length() <= 16 ? hash : hash.substring(0, 16) + "...";
    }
}
