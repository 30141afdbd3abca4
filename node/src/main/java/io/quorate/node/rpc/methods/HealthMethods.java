package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.JsonForm;
import io.quorate.api.json.JsonSchema;
import io.quorate.api.json.Parameter;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ConsensusAnswers.BannedValidator;
import io.quorate.api.rpc.ConsensusAnswers.CertificateProblem;
import io.quorate.api.rpc.ConsensusAnswers.DiskProblem;
import io.quorate.api.rpc.ConsensusAnswers.FindingLine;
import io.quorate.api.rpc.ConsensusAnswers.FloodingValidator;
import io.quorate.api.rpc.ConsensusAnswers.FreeSpace;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.IsolatedMember;
import io.quorate.api.rpc.ConsensusAnswers.MemberFault;
import io.quorate.api.rpc.ConsensusAnswers.Offender;
import io.quorate.api.rpc.ConsensusAnswers.Quorums;
import io.quorate.api.rpc.ConsensusAnswers.Shortage;
import io.quorate.api.rpc.ConsensusAnswers.SilentValidator;
import io.quorate.api.rpc.ConsensusAnswers.WrongClock;
import io.quorate.api.rpc.NamedValidator;
import io.quorate.api.version.BuildInfo;
import io.quorate.chain.ChainQueries;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.Finding;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.Findings;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.LostTolerance;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.NodeReadings;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.health.Progress;
import io.quorate.node.health.RemainingTolerance;
import io.quorate.node.health.ValidatorHealth;
import io.quorate.node.health.WaitingText;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.RpcMethod;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.access.TlsFiles;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The method {@code consensus.health}, and the quorum calculator {@code consensus.quorum}. */
final class HealthMethods {
    private static final int MAX_NODES = 10_000;

    private final NodeService node;
    private final SetMembers names;
    private final InstantSource clock;
    private final Optional<TlsFiles> tls;
    private final List<Supplier<? extends Record>> fields;

    HealthMethods(
            NodeService node,
            SetMembers names,
            InstantSource clock,
            Optional<TlsFiles> tls,
            List<Supplier<? extends Record>> fields) {
        this.node = node;
        this.names = names;
        this.clock = clock;
        this.tls = tls;
        this.fields = fields;
    }

    @RpcFunction(value = "consensus.quorum", scope = Scope.READ)
    @Doc("For a number of nodes with equal power, how many make a quorum and how many may fail.")
    Quorums quorum(
            @Doc("number of nodes")
                    @Values(min = 1, max = MAX_NODES, fallback = "the size of the current validator set")
                    Optional<Long> activeNodes) {
        ReplicaSnapshot snapshot = node.consensus();
        long nodes = activeNodes.orElse((long) snapshot.epoch().set().size());
        VotingPower total = new VotingPower(nodes);
        // ledger.md, Weights: the formulas of the calculator
        return new Quorums(
                nodes,
                nodes / 2 + 1,
                3 * nodes / 4 + 1,
                total.leastQuorum(),
                nodes - total.leastQuorum().units(),
                total.toleratedByzantine(),
                snapshot.viewTimer().toMillis());
    }

    @RpcFunction(value = "consensus.health", scope = Scope.READ)
    @Doc("The node's version, whether blocks are being finalized, and which validators have problems.")
    Health health() {
        NodeHealth health = node.health();
        ReplicaSnapshot snapshot = health.replica();
        ValidatorSet set = snapshot.epoch().set();
        List<PeerSummary> peers = health.peers();
        List<NamedValidator> absent = new ArrayList<>();
        List<BannedValidator> banned = new ArrayList<>();
        List<SilentValidator> silent = new ArrayList<>();
        List<FloodingValidator> flooding = new ArrayList<>();
        List<WrongClock> skewed = new ArrayList<>();
        for (ValidatorHealth validator : health.validators()) {
            NamedValidator member = names.one(set, validator.index());
            PublicKey key = set.get(validator.index()).key();
            if (validator.isConnected()) {
                validator.silence().ifPresent(time -> silent.add(new SilentValidator(member, time.toMillis())));
            } else {
                if (!validator.isPresent()) {
                    absent.add(member);
                }
                node.banOf(key)
                        .ifPresent(ban -> banned.add(new BannedValidator(
                                member, ban.target().text(), ban.left().toMillis())));
            }
            validator.floodRate().ifPresent(rate -> flooding.add(new FloodingValidator(member, rate)));
            validator.clockSkew().ifPresent(skew -> skewed.add(new WrongClock(member, skew.toMillis())));
        }
        VotingPower power = health.power(ValidatorHealth::isPresent);
        NodeReadings readings = readings();
        Findings findings = Findings.of(health, readings);
        RemainingTolerance tolerance = RemainingTolerance.of(health, readings);
        Optional<Finding> reason = health.unhealthy();
        Progress progress = health.progress();
        long views = snapshot.round().epoch().equals(snapshot.finalizedRound().epoch())
                ? snapshot.round().view().number()
                        - snapshot.finalizedRound().view().number()
                : snapshot.round().view().number();
        return new Health(
                BuildInfo.CURRENT.version(),
                BuildInfo.CURRENT.commit(),
                reason.isEmpty(),
                reason.map(Finding::text),
                reason.filter(found -> found.code() == FindingCode.LEFT_BEHIND).flatMap(Finding::remedy),
                health.notReady().isEmpty(),
                progress == Progress.FINALIZING,
                progress.name(),
                health.signing().name(),
                snapshot.phase().name(),
                WaitingText.of(snapshot, health.signing(), index -> names.displayName(set, index)),
                snapshot.head().height(),
                snapshot.head().time(),
                health.sinceFinalized(readings.now()).toMillis(),
                Math.max(0, views),
                peers.size(),
                set.total(),
                power,
                set.total().leastQuorum(),
                power.isQuorumOf(set.total()),
                absent,
                banned,
                names.all(set, index -> health.hasWrongKey(health.validators().get(index.number()))),
                silent,
                flooding,
                shortages(readings.headroom()),
                snapshot.isolated().stream()
                        .map(one -> new IsolatedMember(one.member(), one.modules()))
                        .toList(),
                readings.offenders().stream()
                        .map(one -> new Offender(one.member(), List.copyOf(one.exceeded()), List.copyOf(one.faults())))
                        .toList(),
                health.clockOffset().toMillis(),
                skewed,
                health.disk().problems().stream()
                        .map(problem -> new DiskProblem(problem.text(), problem.remedy()))
                        .toList(),
                certificateProblems(),
                applicationFields(),
                health.memberProblem().map(found -> new MemberFault(found.problem(), found.remedy())),
                snapshot.syncTarget(),
                snapshot.haltHeight(),
                node.compilationTime().map(Duration::toMillis),
                findings.summary(),
                findings.all().stream().map(HealthMethods::line).toList(),
                tolerance.crashes(),
                tolerance.byzantine(),
                node.diskSpace()
                        .map(space -> new FreeSpace(
                                space.free(), space.reserve(), space.timeLeft().map(Duration::toMillis))));
    }

    private static FindingLine line(Finding finding) {
        return new FindingLine(
                finding.label(),
                finding.code().level(),
                finding.text(),
                finding.remedy(),
                Optional.of(finding.members()).filter(names -> !names.isEmpty()));
    }

    private NodeReadings readings() {
        return new NodeReadings(
                clock.instant(),
                new ChainQueries(node.blocks().state())::validatorOf,
                node::banOf,
                () -> LostTolerance.find(
                        node.blocks(), node.genesis(), node.consensus().epoch().set()),
                node::participation,
                node.refusals(),
                node.admissionRemedy(),
                node.offenders(),
                node.congestion(),
                node.headroom(),
                tls.map(TlsFiles::status),
                node.warnings());
    }

    /** Adds the applications' fields to the schema of the result of {@code consensus.health}. */
    RpcMethod extend(RpcMethod method) {
        if (!method.name().equals("consensus.health")) {
            return method;
        }
        List<Parameter> members = Stream.concat(
                        Stream.of(Health.class),
                        fields.stream().map(source -> source.get().getClass()))
                .flatMap(type -> JsonForm.of(type).members().stream())
                .toList();
        return method.describedAs(
                method.description(), method.parameters(), new JsonSchema.Structure(members).toSchema());
    }

    private ObjectNode applicationFields() {
        ObjectNode json = Json.object();
        fields.forEach(source -> json.setAll(Json.of(source.get())));
        return json;
    }

    private List<CertificateProblem> certificateProblems() {
        return tls.map(TlsFiles::status).stream()
                .flatMap(status -> Stream.of(status.validityProblem(clock.instant()), status.reloadProblem()))
                .flatMap(Optional::stream)
                .map(problem -> new CertificateProblem(problem.text(), problem.remedy()))
                .toList();
    }

    private static List<Shortage> shortages(List<Headroom> headroom) {
        return headroom.stream()
                .filter(Headroom::isShort)
                .map(one ->
                        new Shortage(one.resource(), one.level() == Headroom.Level.EXHAUSTED, one.text(), one.remedy()))
                .toList();
    }
}
