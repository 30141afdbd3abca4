package io.quorate.node.health;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.sending.UplinkGauge;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What {@link Findings} examines besides {@link NodeHealth}. None of it can fail a probe. Probes are not
 * rate-limited, and are therefore answered without reading it.
 *
 * @param now by this machine's clock
 * @param accounts returns the account of a consensus key
 * @param bans returns the operator's ban of the validator with a consensus key
 * @param admission the exact commands that make this node a member's, if it has development keys
 * @param congestion that of the link to the peers, if it is full
 * @param certificate that of the RPC port, if it serves TLS
 * @param warnings those of the applications, of the {@link ExecutionMonitor}, and of the search for owner keys
 */
public record NodeReadings(
        Instant now,
        Function<PublicKey, Optional<ValidatorAccount>> accounts,
        Function<PublicKey, Optional<PeerNetwork.Ban>> bans,
        Supplier<Optional<LostTolerance>> lostTolerance,
        Supplier<Participation> participation,
        List<ReceivedRefusals.Refused> refusals,
        Optional<String> admission,
        List<Offenders.Offender> offenders,
        Optional<UplinkGauge.Congestion> congestion,
        List<Headroom> headroom,
        Optional<CertificateStatus> certificate,
        List<Finding> warnings) {}
