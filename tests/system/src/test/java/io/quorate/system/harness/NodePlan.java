package io.quorate.system.harness;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a manifest says about one node.
 *
 * @param member the member whose node this is; a validator has the name of its member
 * @param release the release on which it begins, as {@code ReleaseProgram.named} takes it
 * @param spared whether faults that choose their nodes leave its process running
 * @param settings options of {@code quorate node}, without their leading dashes
 */
public record NodePlan(
        String name,
        Role role,
        String member,
        String release,
        boolean spared,
        Optional<Line> line,
        Map<String, String> settings) {
    public enum Role {
        VALIDATOR,
        FULL,
        /** A full node that is the only kind of peer of its member's validator. */
        SENTRY
    }

    /**
     * A node's connection to the wide-area network.
     *
     * @param delayMillis the one-way delay of the packets that it sends
     * @param uplinkMegabits how much it can send to all its peers together, in Mbit/s
     */
    record Line(int delayMillis, int uplinkMegabits) {}

    static NodePlan read(String name, ManifestTable own, ManifestTable defaults) {
        String roleName = own.text("role").orElse("validator");
        int role = List.of("validator", "full", "sentry").indexOf(roleName);
        own.require(role >= 0, "role", "must be validator, full or sentry");
        Map<String, String> settings =
                new LinkedHashMap<>(defaults.table("settings").options());
        settings.putAll(own.table("settings").options());
        int delay = own.number("delay-ms", defaults.number("delay-ms", -1, 0, 10_000), 0, 10_000);
        int uplink = own.number("uplink-mbit", defaults.number("uplink-mbit", -1, 1, 10_000), 1, 10_000);
        own.require((delay < 0) == (uplink < 0), "delay-ms", "and uplink-mbit must be given together");
        String release = defaults.text("release").orElse("current");
        return new NodePlan(
                name,
                Role.values()[role],
                roleName.equals("validator") ? name : own.text("member").orElse("validator-1"),
                own.text("release").orElse(release),
                own.flag("spared"),
                delay < 0 ? Optional.empty() : Optional.of(new Line(delay, uplink)),
                settings);
    }

    boolean isValidator() {
        return role == Role.VALIDATOR;
    }

    boolean isSentryOf(NodePlan other) {
        return role == Role.SENTRY && member.equals(other.name);
    }
}
