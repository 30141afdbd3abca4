package io.quorate.api.governance;

import io.quorate.api.rpc.GovernanceAnswers.Tally;
import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.api.rpc.GovernanceAnswers.Voter;
import java.util.stream.Collectors;

/** A scheduled upgrade in words, for the log and for {@code quorate status}. */
public final class UpgradeText {
    private UpgradeText() {}

    public static String plan(Upgrade upgrade) {
        return upgrade.name() + " begins with the first epoch after " + ProposalText.time(upgrade.timeMillis())
                + ", once a quorum is ready: protocol version " + upgrade.protocolVersion()
                + upgrade.modules().stream()
                        .map(module -> ", " + module.name() + " version " + module.version())
                        .collect(Collectors.joining());
    }

    public static String readiness(Upgrade upgrade) {
        Tally ready = upgrade.ready();
        return "ready: " + Voter.names(ready.given()) + " (power " + ready.power() + ", quorum " + ready.quorumPower()
                + "); not ready: " + Voter.names(ready.missing());
    }
}
