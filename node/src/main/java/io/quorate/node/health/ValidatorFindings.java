package io.quorate.node.health;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.protocol.port.BlockStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says which validators of the current set do not take part as they should. */
final class ValidatorFindings {
    private static final int BASIS_POINTS_PER_PERCENT = 100;

    private final NodeHealth health;
    private final NodeReadings readings;
    private final List<Finding> found = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    private ValidatorFindings(NodeHealth health, NodeReadings readings) {
        this.health = health;
        this.readings = readings;
    }

    static List<Finding> of(NodeHealth health, NodeReadings readings) {
        // Any other node knows only an old set and old votes, and would blame the wrong validators.
        return health.progress() == Progress.FINALIZING
                        || health.progress() == Progress.BEFORE_GENESIS
                        || health.isWaitingForChain()
                ? new ValidatorFindings(health, readings).find()
                : List.of();
    }

    private List<Finding> find() {
        health.validators().forEach(this::examine);
        if (!missing.isEmpty()) {
            String names = Finding.names(missing);
            found.add(FindingCode.MISSING
                    .found(
                            "no votes arrive from " + names,
                            "start " + names + ", or fix the network" + urgency()
                                    + "; if a node is running, have its operator run quorate diagnose, and set --public-addr"
                                    + " if it is behind a port mapping")
                    .about(missing));
        }
        readings.lostTolerance().get().map(LostTolerance::finding).ifPresent(found::add);
        health.clockSkew().ifPresent(skew -> found.add(clock("this machine", skew)));
        return found;
    }

    private void examine(ValidatorHealth validator) {
        String name = validator.name();
        PublicKey key = health.replica().epoch().set().get(validator.index()).key();
        Optional<ValidatorAccount> account =
                BlockStore.ifReadable(() -> readings.accounts().apply(key));
        // VotingFindings reports the status of this node's own validator, and why it does not sign.
        if (!health.own().isRegisteredWith(key)) {
            Optional<ValidatorAccount> jailed =
                    account.filter(known -> known.status().isJailed());
            jailed.ifPresent(known -> addRemoved(name, known));
            // A halted chain may need even the votes of a validator that is about to be removed.
            if (jailed.isEmpty() || health.progress() != Progress.FINALIZING) {
                examinePresence(validator, key);
            }
        } else if (health.signing() == NodeSigning.SIGNING) {
            examinePresence(validator, key);
        }
        if (health.hasClone(validator)) {
            found.add(FindingCode.CLONE
                    .found(
                            "two nodes run with the keys of " + name + ", which is slashed if both vote",
                            (health.own().isRegisteredWith(key)
                                            ? "find the other node, and"
                                            : "have the operator of " + name)
                                    + " stop one of them at once, and for good"
                                    + " (docs/operate/storage.md, The signing journal)")
                    .about(name));
        }
        validator.floodRate().ifPresent(rate -> addFlood(name, rate));
        validator.clockSkew().ifPresent(skew -> found.add(clock(name, skew).about(name)));
        if (account.isPresent() && account.get().score().isInactive()) {
            int percent = account.get().score().reputation() / BASIS_POINTS_PER_PERCENT;
            found.add(FindingCode.INACTIVE
                    .found(name + " missed too many proposals in an epoch, and is now elected"
                            + " leader less often (reputation " + percent + "%)")
                    .about(name));
        }
    }

    private void examinePresence(ValidatorHealth validator, PublicKey key) {
        String name = validator.name();
        String diagnose = "have the operator of " + name + " run quorate diagnose";
        Optional<PeerNetwork.Ban> ban = readings.bans().apply(key);
        if (ban.isPresent()) {
            found.add(FindingCode.BANNED
                    .found(
                            "this node refuses " + name + " for another "
                                    + ban.get().left().toSeconds() + " s",
                            "an operator of this node has banned " + name + " (quorate peers unban "
                                    + ban.get().target().text() + " lifts the ban)")
                    .about(name));
        } else if (health.hasWrongKey(validator)) {
            found.add(FindingCode.PEER_KEY
                    .found(
                            name + " is running with a key other than the one on chain",
                            diagnose + "; if its key is lost, see docs/operate/recovery.md#a-key-is-lost")
                    .about(name));
        } else if (!validator.isPresent()) {
            missing.add(name);
        } else if (validator.isConnected() && validator.silence().isPresent()) {
            long seconds = validator.silence().get().toSeconds();
            found.add(FindingCode.SILENT
                    .found(name + " is connected, but has not voted for " + seconds + " s", diagnose + urgency())
                    .about(name));
        }
    }

    private String urgency() {
        return health.progress() == Progress.FINALIZING ? " before another validator fails" : "";
    }

    private void addRemoved(String name, ValidatorAccount account) {
        found.add(FindingCode.REMOVED
                .found(
                        name + " " + StandingText.of(account) + ", and leaves the validator set when this epoch ends",
                        "postpone maintenance until then, because its power still counts towards the total"
                                + (account.status() == ValidatorStatus.EXPELLED
                                        ? ""
                                        : "; quorate forensics --chain CHAIN --rpc URL shows the evidence"))
                .about(name));
    }

    private void addFlood(String name, long rate) {
        // An attacker can make an honest validator forward a flood, so the rate alone justifies no ban.
        found.add(FindingCode.FLOODING
                .found(
                        name + " sends " + rate + " signatures per second, far more than the chain needs",
                        "if the flood continues, notify the operator of " + name
                                + ": its node is faulty, or forwards a flood"
                                + " from its clients or peers; only if it is faulty, and the other connected validators are a"
                                + " quorum: quorate peers ban " + name)
                .about(name));
    }

    private static Finding clock(String name, Duration ahead) {
        String offset = String.format(Locale.ROOT, "%.1f s", Math.abs(ahead.toMillis()) / 1e3);
        return FindingCode.CLOCK.found(
                name + " is " + offset + (ahead.isNegative() ? " behind" : " ahead of") + " most validators",
                "synchronise the clock of " + name);
    }
}
