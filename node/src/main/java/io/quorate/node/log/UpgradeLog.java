package io.quorate.node.log;

import io.quorate.api.governance.UpgradeText;
import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a scheduled upgrade and who is ready for it: after each start, and whenever either changes. Not thread-safe. */
public final class UpgradeLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.governance");

    private Optional<Upgrade> logged = Optional.empty();

    public void report(Optional<Upgrade> upgrade) {
        if (!upgrade.equals(logged)) {
            logged = upgrade;
            upgrade.ifPresent(UpgradeLog::write);
        }
    }

    private static void write(Upgrade upgrade) {
        LOG.info("upgrade {}; {}", UpgradeText.plan(upgrade), UpgradeText.readiness(upgrade));
    }
}
