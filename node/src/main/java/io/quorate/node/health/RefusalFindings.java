package io.quorate.node.health;

import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says why peers refuse this node. A peer sends only a code, so all words are this node's own. */
final class RefusalFindings {
    private static final String ADD_KEY =
            "prove the key with quorate member prove-key --role node, and have the owner run"
                    + " quorate member add-key through a node that is connected";

    private RefusalFindings() {}

    /** One finding for each cause. */
    static List<Finding> of(FindingCode code, NodeReadings readings) {
        Map<ConnectionRefusal.Cause, List<String>> peers = new EnumMap<>(ConnectionRefusal.Cause.class);
        for (ReceivedRefusals.Refused one : readings.refusals()) {
            peers.computeIfAbsent(one.refusal().cause(), first -> new ArrayList<>())
                    .add(one.by());
        }
        List<Finding> found = new ArrayList<>();
        peers.forEach((cause, names) -> found.add(explain(code, cause, names, readings.admission())));
        return found;
    }

    private static Finding explain(
            FindingCode code, ConnectionRefusal.Cause cause, List<String> peers, Optional<String> admission) {
        String refused = "this node is refused by " + Finding.names(peers) + ": ";
        return switch (cause) {
            case NOT_A_MEMBER ->
                code.found(
                        refused + "its node key belongs to no member",
                        admission.orElse(
                                "if its member is new, wait until the others have admitted it (docs/operate/membership.md); otherwise "
                                        + ADD_KEY));
            case KEY_REVOKED ->
                code.found(
                        refused + "its node key is revoked, or its member was expelled",
                        "another member can tell which, with quorate member show; to replace a revoked key, run"
                                + " quorate key generate --purpose node, " + ADD_KEY
                                + " (docs/operate/recovery.md#a-key-is-lost)");
            case CHAIN ->
                code.found(
                        refused + "the nodes are on different chains",
                        "compare the genesis files (--chain); a restarted chain has a new one");
            case VERSION ->
                code.found(
                        refused + "the nodes have incompatible protocol versions",
                        "run the same release of quorate on both sides");
            case BANNED ->
                code.found(
                        refused + "it is banned",
                        "wait for as long as the log says, or ask the peer's operator to run quorate peers unban");
            case NODE_KEY_IN_USE ->
                code.found(
                        refused + "another process with its node key is connected",
                        "if both run, stop the copy, and give it a new base path and its own keys");
            case CONSENSUS_KEY_IN_USE ->
                code.found(
                        refused + "too many nodes with its consensus key are connected",
                        "stop all but one of the nodes that have this key");
            case RESERVED_ONLY ->
                code.found(
                        refused + "only reserved nodes are accepted",
                        "unless that is intended, ask the peer's operator to add this node to --reserved-nodes");
            case FULL, RANGE_FULL, EVICTED ->
                code.found(
                        refused + "no peer slot is free for it",
                        "add other --bootnodes, or ask the peer's operator to add this node to --reserved-nodes");
            case INVALID_PROOF, DUPLICATE, OTHER ->
                code.found(refused + ConnectionRefusal.of(cause).reason(), "ask the peer's operator what its log says");
        };
    }
}
