package io.quorate.node.log;

import io.quorate.chain.staking.MemberStake;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Height;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs each change of members, their keys, proposals, parameters and upgrades. */
final class GovernanceLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.governance");
    private static final Pattern FIELD = Pattern.compile("\\{([a-z]+)}");

    /** By the name of an event. A word in braces stands for one of its fields. */
    private static final Map<String, String> LINES = Map.ofEntries(
            Map.entry("members.admitted", "member {member} was admitted"),
            Map.entry("members.expelled", "member {member} was expelled"),
            Map.entry("members.key.added", "{role} key {key} of member {member} was added"),
            Map.entry("members.key.revoked", "{role} key {key} of member {member} was revoked"),
            Map.entry("members.keys.revoked", "all operator, node and instance keys of member {member} were revoked"),
            Map.entry("members.addresses.changed", "member {member} changed the addresses of its nodes"),
            Map.entry(MemberStake.STAKE_SET, "the stake of member {name} was set to {stake}"),
            Map.entry(
                    "governance.proposal.opened",
                    "member {member} opened a proposal: see quorate proposal show {proposal}"),
            Map.entry("governance.proposal.approved", "member {member} approved proposal {proposal}"),
            Map.entry("governance.proposal.withdrawn", "member {member} withdrew its approval of proposal {proposal}"),
            Map.entry("governance.proposal.executed", "proposal {proposal} was executed"),
            Map.entry("governance.proposal.failed", "proposal {proposal} failed with {code}, and changed nothing"),
            Map.entry(
                    "governance.parameters.changed",
                    "epoch {epoch} has new parameters: see quorate proposal parameters"),
            Map.entry("governance.upgrade.scheduled", "upgrade {name} was scheduled"),
            Map.entry("governance.upgrade.ready", "member {member} is ready for upgrade {name}"),
            Map.entry("governance.upgrade.due", "upgrade {name} begins with the next block"),
            Map.entry("governance.upgrade.applied", "upgrade {name} was applied"),
            Map.entry("governance.upgrade.cancelled", "upgrade {name} was cancelled ({reason})"));

    private GovernanceLog() {}

    /** Logs the event if it is one of these changes, and returns whether it is. */
    static boolean write(Height height, Event event) {
        Optional<String> template = Optional.ofNullable(LINES.get(event.name()));
        template.ifPresent(text -> LOG.atLevel(level(event))
                .log(() -> "block " + height + ": "
                        + FIELD.matcher(text).replaceAll(field -> event.fields().getOrDefault(field.group(1), "?"))));
        return template.isPresent();
    }

    /** An operator key registers instances by the thousand. */
    private static Level level(Event event) {
        return event.name().equals("members.key.added") && event.fields().containsKey("instance")
                ? Level.DEBUG
                : Level.INFO;
    }
}
