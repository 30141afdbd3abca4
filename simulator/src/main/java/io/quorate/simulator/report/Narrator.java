package io.quorate.simulator.report;

import io.quorate.chain.module.Operation;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.cluster.NodeRoles;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.report.RoundSummary.Ballot;
import io.quorate.simulator.report.RoundSummary.Result;
import io.quorate.simulator.report.RoundSummary.Suspect;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Summarizes the first rounds of a run, in order, each as soon as it is decided. If the scenario waits for requested
 * faults, all rounds that begin before the network heals are summarized.
 */
public final class Narrator implements RunObserver {
    private static final int MAX_VALUES = 8;

    private final Scenario scenario;
    private final long maxRounds;
    private final Consumer<RoundSummary> listener;
    private final TreeMap<Round, RoundNotes> rounds = new TreeMap<>();
    private final Map<BlockId, String> values = new LinkedHashMap<>();
    private final TreeSet<Suspect> suspects = new TreeSet<>();
    private final TreeSet<Integer> heard = new TreeSet<>();
    private NodeRoles roles = NodeRoles.FIRST;
    private Round latest = Round.GENESIS;
    private long summarized;
    private boolean waitsForFaults;

    private static final class RoundNotes {
        private final Round round;
        private final int leader;
        private final TreeMap<Integer, TreeSet<VoteSubject>> votes = new TreeMap<>();
        private final List<BlockId> proposed = new ArrayList<>();
        private final TreeMap<Integer, Hops> hops = new TreeMap<>();
        private long proposedAt = -1;
        private Optional<Result> result = Optional.empty();
        private boolean skipped;

        RoundNotes(Round round, int leader) {
            this.round = round;
            this.leader = leader;
        }
    }

    /**
     * Number of consecutive messages behind what a node knows of a round. Used to count the message delays until a
     * decision.
     */
    private static final class Hops {
        private int proposal;
        private int notarization;
        private int finalization;
        private int notarize;
        private int finalize;
    }

    /** Creates a narrator that summarizes a number of rounds. */
    public Narrator(Scenario scenario, long maxRounds, Consumer<RoundSummary> listener) {
        this.scenario = scenario;
        this.maxRounds = maxRounds;
        this.waitsForFaults = scenario.minMillis() > 0;
        this.listener = listener;
    }

    /** Records a suspect. A proven fault replaces the suspicion of the same fault. */
    private void suspect(Suspect suspect) {
        if (suspect.proven()) {
            suspects.remove(new Suspect(suspect.node(), suspect.reason(), false));
            suspects.add(suspect);
        } else if (!suspects.contains(new Suspect(suspect.node(), suspect.reason(), true))) {
            suspects.add(suspect);
        }
    }

    /** The nodes found faulty so far. */
    public List<Suspect> suspects() {
        return List.copyOf(suspects);
    }

    @Override
    public void begins(Scenario begun, NodeRoles known) {
        roles = known;
    }

    @Override
    public void entered(long now, int machine, Round round, int leader) {
        if (waitsForFaults || rounds.size() + summarized < maxRounds) {
            rounds.computeIfAbsent(round, unknown -> round.isAfter(latest) ? new RoundNotes(round, leader) : null);
        }
        latest = round.isAfter(latest) ? round : latest;
    }

    @Override
    public void sent(long now, int from, int to, Message message, long arrives) {
        onSent(now, from, message);
    }

    @Override
    public void lost(long now, int from, int to, Message message) {
        onSent(now, from, message);
    }

    private void onSent(long now, int from, Message message) {
        Optional<Vote> carried = message.carriedVote();
        if (carried.isEmpty()) {
            return;
        }
        Vote vote = carried.get();
        int validator = roles.nodeOf(from);
        VoteSubject subject = vote.subject();
        RoundNotes notes = rounds.get(subject.round());
        OptionalInt signer = roles.nodeOf(subject.round().epoch(), vote.validator());
        if (signer.isEmpty() || signer.getAsInt() != validator) {
            return;
        }
        heard.add(validator);
        if (notes == null) {
            return;
        }
        notes.votes.computeIfAbsent(validator, unknown -> new TreeSet<>()).add(subject);
        Hops hops = notes.hops.computeIfAbsent(from, unknown -> new Hops());
        if (message instanceof Message.ProposalMessage proposalMessage) {
            Block block = proposalMessage.proposal().block();
            values.putIfAbsent(block.id(), value(block));
            if (!notes.proposed.contains(block.id())) {
                notes.proposed.add(block.id());
            }
            notes.proposedAt = notes.proposedAt < 0 ? now : notes.proposedAt;
        } else if (subject.kind() == VoteKind.NOTARIZE
                && hops.notarize == 0
                && message instanceof Message.VoteMessage) {
            hops.notarize = hops.proposal + 1;
        } else if (subject.kind() == VoteKind.FINALIZE && hops.finalize == 0) {
            hops.finalize = Math.max(hops.notarization, 1) + 1;
        }
    }

    @Override
    public void delivered(long now, int from, int to, Message message) {
        if (TrafficClass.of(message) == TrafficClass.PROPOSALS) {
            RoundNotes notes =
                    rounds.get(message.carriedVote().orElseThrow().subject().round());
            if (notes != null) {
                Hops hops = notes.hops.computeIfAbsent(to, unknown -> new Hops());
                hops.proposal = hops.proposal == 0 ? 1 : hops.proposal;
                hops.notarization = Math.max(hops.notarization, 1);
            }
        } else if (message instanceof Message.VoteMessage cast) {
            VoteSubject subject = cast.vote().subject();
            RoundNotes notes = rounds.get(subject.round());
            Hops sender = notes == null ? null : notes.hops.get(from);
            if (notes != null && sender != null) {
                Hops hops = notes.hops.computeIfAbsent(to, unknown -> new Hops());
                if (subject.kind() == VoteKind.NOTARIZE && hops.finalize == 0) {
                    hops.notarization = Math.max(hops.notarization, sender.notarize);
                } else if (subject.kind() == VoteKind.FINALIZE) {
                    hops.finalization = Math.max(hops.finalization, sender.finalize);
                }
            }
        }
    }

    @Override
    public void certified(long now, int machine, Certificate certificate) {
        RoundNotes notes = rounds.get(certificate.round());
        VoteSubject subject = certificate.subject();
        if (notes == null || notes.result.isPresent() || notes.skipped) {
            return;
        }
        if (certificate.kind() == VoteKind.FINALIZE) {
            SortedSet<Integer> yes = decisive(notes, voters(notes, subject.as(VoteKind.NOTARIZE)));
            Hops hops = notes.hops.getOrDefault(machine, new Hops());
            notes.result = Optional.of(new Result.Decided(
                    values.getOrDefault(subject.block(), "a block"),
                    yes.size(),
                    power(yes),
                    Math.max(hops.finalization, hops.finalize),
                    Math.max(0, now - notes.proposedAt)));
            summarizeUpTo(certificate.round());
        } else if (certificate.kind() == VoteKind.NULLIFY) {
            notes.skipped = true;
        }
    }

    private static SortedSet<Integer> voters(RoundNotes notes, VoteSubject subject) {
        TreeSet<Integer> voters = new TreeSet<>();
        notes.votes.forEach((voter, subjects) -> {
            if (subjects.contains(subject)) {
                voters.add(voter);
            }
        });
        return voters;
    }

    /** The voters who voted for nothing else, if they are a quorum; otherwise all voters. */
    private SortedSet<Integer> decisive(RoundNotes notes, SortedSet<Integer> voters) {
        TreeSet<Integer> single = new TreeSet<>();
        for (int voter : voters) {
            long values = notes.votes.getOrDefault(voter, new TreeSet<>()).stream()
                    .filter(subject -> subject.kind() == VoteKind.NOTARIZE)
                    .count();
            if (values == 1) {
                single.add(voter);
            }
        }
        boolean quorum = new VotingPower(power(single)).isQuorumOf(new VotingPower(scenario.totalPower()));
        return quorum ? single : voters;
    }

    private long power(SortedSet<Integer> voters) {
        return voters.stream().mapToLong(scenario.powers()::get).sum();
    }

    @Override
    public void evidenceFound(long now, int machine, Evidence evidence) {
        VoteKind kind = evidence.votes().get(0).subject().kind();
        String reason;
        if (evidence.misbehaviour() == Misbehaviour.INVALID_PROPOSAL) {
            reason = "invalid proposal";
        } else if (evidence.misbehaviour() == Misbehaviour.COLLUSION) {
            reason = "collusion";
        } else if (kind != evidence.votes().get(1).subject().kind()) {
            reason = "nullify and finalize";
        } else {
            reason = kind == VoteKind.NOTARIZE ? "equivocation" : "conflicting " + kind.verb();
        }
        for (ValidatorIndex accused : evidence.accused()) {
            // The same index is another validator in another epoch, since sets change.
            roles.nodeOf(evidence.round().epoch(), accused).ifPresent(node -> suspect(new Suspect(node, reason, true)));
        }
    }

    @Override
    public void invalid(long now, int machine, Round round, Block block, String reason) {
        RoundNotes notes = rounds.get(round);
        if (notes != null && scenario.isHonest(roles.nodeOf(machine))) {
            suspect(new Suspect(notes.leader, "invalid proposal", false));
        }
    }

    @Override
    public void penalized(long now, int machine, int peer, PeerFault peerFault) {
        if (scenario.isHonest(roles.nodeOf(machine))) {
            suspect(new Suspect(
                    roles.nodeOf(peer),
                    peerFault.name().toLowerCase(java.util.Locale.ROOT).replace('_', ' '),
                    false));
        }
    }

    @Override
    public void proposed(long now, int machine, Round round, Block block) {
        RoundNotes notes = rounds.get(round);
        if (notes != null && roles.nodeOf(machine) == notes.leader && notes.proposedAt < 0) {
            values.putIfAbsent(block.id(), value(block));
            notes.proposed.add(block.id());
            notes.proposedAt = now;
        }
    }

    @Override
    public void healed(long now) {
        waitsForFaults = false;
    }

    /** Summarizes the remaining rounds at the end of a run. */
    public void finish() {
        summarizeUpTo(latest);
    }

    /** Summarizes all rounds up to a decided one. Earlier rounds that were not skipped are decided with it. */
    private void summarizeUpTo(Round upTo) {
        while (!rounds.isEmpty() && !rounds.firstKey().isAfter(upTo)) {
            RoundNotes notes = rounds.pollFirstEntry().getValue();
            summarized++;
            noteSilence();
            listener.accept(summary(notes, upTo));
        }
    }

    private void noteSilence() {
        if (summarized == 2) {
            for (int node = 0; node < scenario.nodes(); node++) {
                if (!heard.contains(node)) {
                    suspect(new Suspect(node, "silence", false));
                }
            }
        }
    }

    private RoundSummary summary(RoundNotes notes, Round decided) {
        List<String> proposals = notes.proposed.stream()
                .map(block -> values.getOrDefault(block, "a block"))
                .toList();
        List<Ballot> ballots = new ArrayList<>();
        for (int node = 0; node < scenario.nodes(); node++) {
            TreeSet<VoteSubject> subjects = notes.votes.getOrDefault(node, new TreeSet<>());
            int yes = (int) subjects.stream()
                    .filter(subject -> subject.kind() == VoteKind.NOTARIZE)
                    .count();
            boolean skip = subjects.stream().anyMatch(subject -> subject.kind() == VoteKind.NULLIFY);
            boolean leads = node == notes.leader;
            ballots.add(
                    new Ballot(node, leads, !scenario.isHonest(node), yes, skip, leads ? notes.proposed.size() : 0));
        }
        Result result = notes.skipped ? skipped(notes) : notes.result.orElseGet(() -> decidedLater(notes, decided));
        return new RoundSummary(
                summarized,
                notes.round.epoch().number(),
                notes.round.view().number(),
                notes.leader,
                proposals,
                ballots,
                result,
                List.copyOf(suspects));
    }

    /** Counts the votes when the round is summarized: the last vote is sent only after its certificate was formed. */
    private Result skipped(RoundNotes notes) {
        SortedSet<Integer> skip = voters(notes, VoteSubject.nullify(notes.round));
        return new Result.Skipped(skip.size(), power(skip));
    }

    private Result decidedLater(RoundNotes notes, Round decided) {
        if (notes.proposed.isEmpty() || !decided.isAfter(notes.round)) {
            return new Result.Open();
        }
        BlockId block = notes.proposed.getFirst();
        TreeSet<Integer> yes = new TreeSet<>();
        notes.votes.forEach((voter, subjects) -> {
            if (subjects.stream().anyMatch(subject -> subject.block().equals(block))) {
                yes.add(voter);
            }
        });
        return new Result.DecidedLater(values.getOrDefault(block, "a block"), yes.size(), power(yes));
    }

    /** The values in a block as text. */
    private static String value(Block block) {
        List<String> words = new ArrayList<>();
        for (Transaction transaction : block.transactions()) {
            for (byte[] operation : transaction.operations()) {
                if (words.size() < MAX_VALUES
                        && Operation.isFor(KvModule.NAME, operation)
                        && ModuleSetup.PLATFORM.builtIn().operation(operation).call() instanceof KvProto.Call call
                        && call.hasPut()) {
                    words.add(call.getPut().getValue().toStringUtf8());
                }
            }
        }
        if (words.isEmpty()) {
            return block.transactions().isEmpty()
                    ? "an empty block"
                    : block.transactions().size() + " transactions";
        }
        return String.join(", ", words);
    }
}
