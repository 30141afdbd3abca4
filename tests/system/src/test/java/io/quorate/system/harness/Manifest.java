package io.quorate.system.harness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Describes a run of the test network. test-network.md, Manifests, lists the keys.
 *
 * @param minutes how long further rounds of faults follow the first one
 * @param restSeconds the time between a recovery and the next fault
 * @param upgrade the release to which all nodes are upgraded during the first round
 * @param modules the versions of built-in modules, such as {@code log=3}, to which the members upgrade the chain after the first round
 * @param chain options of {@code quorate testnet}, without their leading dashes
 * @param loads the loads besides the puts
 */
public record Manifest(
        int seed,
        int minutes,
        int restSeconds,
        Optional<String> upgrade,
        List<String> modules,
        Map<String, String> chain,
        List<NodePlan> nodes,
        AnsweredWrites.Plan puts,
        List<Function<TestNetwork, BurstLoad>> loads,
        FaultSchedule.Plan faults) {
    static final int MAX_MINUTES = 100_000;
    private static final int MAX_NODES = 100;

    /** @throws IllegalArgumentException with a message for the manifest's author */
    public static Manifest parse(String toml) {
        ManifestTable top;
        try {
            top = new ManifestTable("", new TomlMapper().readTree(toml));
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "line " + e.getLocation().getLineNr() + " is not valid TOML: " + e.getOriginalMessage(), e);
        }
        List<NodePlan> nodes = readNodes(top);
        ManifestTable loads = top.table("loads");
        Manifest manifest = new Manifest(
                top.number("seed", 1, 0, Integer.MAX_VALUE),
                top.number("minutes", 0, 0, MAX_MINUTES),
                top.number("rest-seconds", 0, 0, 3_600),
                top.text("upgrade"),
                top.texts("modules"),
                top.table("chain").options(),
                nodes,
                AnsweredWrites.Plan.read(loads.table("puts")),
                loads.keys().stream()
                        .filter(kind -> !kind.equals("puts"))
                        .map(kind -> BurstLoad.read(kind, loads, nodes))
                        .toList(),
                FaultSchedule.Plan.read(top.table("faults"), nodes));
        top.refuseOtherKeys();
        top.require(
                manifest.hasQuorumWithout(
                        nodes.stream().filter(node -> !node.isValidator()).toList()),
                "nodes",
                "must have a quorum of validators without sentries, which admits the sentries");
        return manifest;
    }

    private static List<NodePlan> readNodes(ManifestTable top) {
        ManifestTable all = top.table("nodes");
        ManifestTable defaults = top.table("defaults");
        List<NodePlan> nodes = new ArrayList<>();
        List<String> members = new ArrayList<>();
        for (String name : all.keys()) {
            all.require(name.matches("[a-z][a-z0-9-]*"), name, "must consist of lower-case letters, digits and dashes");
            NodePlan node = NodePlan.read(name, all.table(name), defaults);
            if (node.isValidator()) {
                String next = "validator-" + (members.size() + 1);
                all.require(name.equals(next), name, "must be named " + next + ", or have another role");
                members.add(name);
            }
            all.require(members.contains(node.member()), name, "must follow the validator of its member");
            nodes.add(node);
            all.require(
                    node.line().isPresent() == nodes.get(0).line().isPresent(),
                    name,
                    "must have delay-ms and uplink-mbit if, and only if, the other nodes have them");
        }
        top.require(!nodes.isEmpty() && nodes.size() <= MAX_NODES, "nodes", "must have 1 to " + MAX_NODES + " tables");
        return nodes;
    }

    Manifest with(Optional<Integer> otherSeed, Optional<Integer> otherMinutes) {
        return new Manifest(
                otherSeed.orElse(seed),
                otherMinutes.orElse(minutes),
                restSeconds,
                upgrade,
                modules,
                chain,
                nodes,
                puts,
                loads,
                faults);
    }

    boolean hasLinks() {
        return nodes.get(0).line().isPresent();
    }

    List<NodePlan> validators() {
        return nodes.stream().filter(NodePlan::isValidator).toList();
    }

    /** The validators that can still vote while these nodes are down or cut off. */
    List<NodePlan> votersWithout(Collection<NodePlan> absent) {
        List<NodePlan> voters = new ArrayList<>();
        for (NodePlan validator : validators()) {
            List<NodePlan> sentries =
                    nodes.stream().filter(node -> node.isSentryOf(validator)).toList();
            if (!absent.contains(validator) && (sentries.isEmpty() || !absent.containsAll(sentries))) {
                voters.add(validator);
            }
        }
        return voters;
    }

    /** All validators have the same stake. */
    boolean hasQuorumWithout(Collection<NodePlan> absent) {
        return 3 * votersWithout(absent).size() >= 2 * validators().size();
    }
}
