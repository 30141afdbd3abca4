package io.quorate.cli;

import static io.quorate.cli.CliJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.node.observe.NodeSigning;
import io.quorate.node.observe.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Shows a node on one screen. Of each validator it tells whether it is connected, and whether it votes.
 *
 * @param url the node's address
 * @param all the answers of the RPC methods that {@link StatusCommand} calls
 */
record StatusText(String url, JsonNode all) {
    /** A peer sends something every 5 s (network.md, Defence). */
    private static final long SILENT_MILLIS = 10_000;

    List<String> lines() {
        JsonNode state = all.path("consensus");
        JsonNode summary = all.path("summary");
        List<String> lines = new ArrayList<>();
        lines.add("node        " + self(state, all.path("health")) + signing() + " at " + url);
        if (!summary.isMissingNode()) {
            lines.add("chain       " + text(summary, "chain") + ", id " + shortened(text(summary, "chainId")));
        }
        lines.add("height      " + text(state, "finalizedHeight") + " final"
                + (state.hasNonNull("syncTarget")
                        ? (is(Progress.LEFT_BEHIND) ? ", its peers are at " : ", catching up to ")
                                + text(state, "syncTarget")
                        : ""));
        lines.add("consensus   epoch " + text(state, "epoch") + ", view "
                + text(state, "view") + ", led by " + member(state.path("leader")) + ", waits for "
                + text(state, "waitingFor"));
        if (all.path("health").hasNonNull("reason")) {
            lines.add("problem     " + text(all.path("health"), "reason"));
        }
        lines.add("mempool     " + text(state, "pendingTransactions") + " transactions, " + text(state, "pendingBytes")
                + " bytes");
        lines.add(
                summary.isMissingNode()
                        ? "ledger      cannot be read now: see quorate diagnose"
                        : "ledger      " + text(summary, "instances") + " instances, "
                                + text(summary, "decided") + " of "
                                + text(summary, "decisions")
                                + " decisions decided, " + text(summary, "keys") + " keys");
        addValidators(lines);
        addPeers(lines);
        return lines;
    }

    /** What a node is in the validator set: a validator has an index, and may have no name. */
    static String self(JsonNode state, JsonNode health) {
        return switch (signing(health)) {
            case STOPPED -> "a stopped node";
            case WRONG_KEY -> "a validator without its key (see quorate diagnose)";
            default -> state.has("self") ? member(state.path("self")) : "follows only";
        };
    }

    private static NodeSigning signing(JsonNode health) {
        return NodeSigning.valueOf(health.path("signing").asText(NodeSigning.NO_VALIDATOR.name()));
    }

    private String signing() {
        NodeSigning signing = signing(all.path("health"));
        return switch (signing) {
            case NO_VALIDATOR, WRONG_KEY, STOPPED -> "";
            default -> ", which " + signing.text() + ",";
        };
    }

    /** Whether a peer's connection is most likely broken, though it is not closed yet. */
    static boolean isSilent(JsonNode peer) {
        return peer.path("silentMillis").asLong() >= SILENT_MILLIS;
    }

    private void addValidators(List<String> lines) {
        JsonNode set = all.path("validators");
        lines.add("validators  power " + text(set, "totalPower") + ", a quorum is "
                + text(set, "quorumPower") + ", lies tolerated up to "
                + text(set, "toleratedPower"));
        set.path("validators")
                .forEach(each -> lines.add(String.format(
                        Locale.ROOT, "  %-10s power %-6s %s", member(each), text(each, "power"), activity(each))));
    }

    private boolean is(Progress progress) {
        return all.at("/health/progress").asText().equals(progress.name());
    }

    /** A validator's entry in a list of {@code consensus.health}. */
    static Optional<JsonNode> listed(JsonNode health, String list, JsonNode validator) {
        return StreamSupport.stream(health.path(list).spliterator(), false)
                .filter(entry -> entry.path("index").equals(validator.path("index")))
                .findFirst();
    }

    /** Whether a validator is connected, and whether it votes. */
    private String activity(JsonNode validator) {
        // The votes that a node gets while it is behind are old ones.
        if (is(Progress.STOPPED)
                || is(Progress.DISK_STALLED)
                || Stream.of(Progress.values()).filter(Progress::isBehind).anyMatch(this::is)) {
            return "this node cannot tell what it does now";
        }
        JsonNode health = all.path("health");
        if (listed(health, "wrongKey", validator).isPresent()) {
            return "runs, but not with the key that the chain names for it";
        }
        if (listed(health, "notConnected", validator).isPresent()) {
            return "nothing comes from a node with its key";
        }
        Optional<JsonNode> silent = listed(health, "notVoting", validator);
        if (silent.isPresent()) {
            return "connected, but has not voted for " + seconds(silent.get().path("silentMillis"));
        }
        JsonNode vote = validator.path("lastVote");
        return vote.isMissingNode()
                ? "connected, but this node has heard no vote of it in this epoch yet"
                : "votes: " + text(vote, "kind") + " in view " + text(vote, "view") + ", "
                        + seconds(vote.path("agoMillis")) + " ago";
    }

    private void addPeers(List<String> lines) {
        JsonNode peers = all.path("network").path("peers");
        lines.add("peers       " + peers.size());
        peers.forEach(peer -> lines.add(String.format(
                Locale.ROOT,
                "  %-10s %-8s height %-8s %s%s",
                peer.path("validator").asText("-"),
                text(peer, "direction"),
                text(peer, "finalizedHeight"),
                text(peer, "address"),
                silence(peer))));
    }

    /** A remark on a silent peer, to follow its address; empty for other peers. */
    static String silence(JsonNode peer) {
        return isSilent(peer) ? ", last heard " + seconds(peer.path("silentMillis")) + " ago" : "";
    }

    private static String seconds(JsonNode millis) {
        return millis.asLong() / 1_000 + " s";
    }

    static String member(JsonNode member) {
        return member.path("name").asText("#" + text(member, "index"));
    }

    private static String shortened(String hash) {
        return hash.length() <= 16 ? hash : hash.substring(0, 16) + "...";
    }
}
