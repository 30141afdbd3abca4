package io.quorate.simulator.report;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.Fault;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Writes a run as text, one line per event: time in microseconds, kind of event, nodes, and details. Equal runs give
 * equal lines.
 */
public class Trace implements RunObserver {
    private final Consumer<String> lines;

    /** Creates a trace that passes each line to a consumer. */
    public Trace(Consumer<String> lines) {
        this.lines = lines;
    }

    private void write(long now, String what, String about) {
        lines.accept(now + " " + what + " " + about);
    }

    /** A short description of a message. */
    public static String describe(Message message) {
        return switch (message) {
            case Message.ProposalMessage proposalMessage ->
                "proposal " + proposalMessage.proposal().vote().subject() + " by "
                        + proposalMessage.proposal().vote().validator();
            case Message.CompactProposal compact ->
                "compact proposal " + compact.vote().subject() + " by "
                        + compact.vote().validator();
            case Message.BlockTransactions part ->
                "delivers " + part.transactions().size() + " transactions of block "
                        + part.block().shortHex();
            case Message.VoteMessage cast ->
                "vote " + cast.vote().subject() + " by " + cast.vote().validator();
            case Message.CertificateMessage certified ->
                "certificate " + certified.certificate().subject() + " of "
                        + certified.certificate().signers();
            case Message.TransactionsMessage batch ->
                "forwards " + batch.transactions().size() + " transactions";
            case Message.StatusMessage reported ->
                "status " + reported.status().round() + " height "
                        + reported.status().finalizedHeight();
            case Message.VoteRequest request -> "requests votes " + request.round();
            case Message.BlockRequest request ->
                (request.isPartial() ? "requests transactions of block " : "requests block ")
                        + request.block().shortHex();
            case Message.RangeRequest request -> "requests " + request.count() + " blocks from " + request.from();
            case Message.EvidenceMessage evidenceMessage ->
                "accuses " + evidenceMessage.evidence().accused() + " in "
                        + evidenceMessage.evidence().round();
            case Message.HistoryRequest request ->
                "requests its votes above " + request.query().above();
            case Message.HistoryResponse response ->
                "reports " + response.answer().votes().size() + " votes";
            case Message.SnapshotMessage snapshot ->
                (SnapshotContent.expectsReply(snapshot.content()) ? "snapshot request" : "snapshot reply") + " of "
                        + snapshot.content().length + " bytes";
            case Message.BlockResponse response -> "delivers " + response.block();
        };
    }

    @Override
    public void delivered(long now, int from, int to, Message message) {
        write(now, "arrive", from + ">" + to + " " + describe(message));
    }

    @Override
    public void lost(long now, int from, int to, Message message) {
        write(now, "lose", from + ">" + to + " " + describe(message));
    }

    @Override
    public void entered(long now, int machine, Round round, int leader) {
        write(now, "enter", machine + " " + round + " led by " + leader);
    }

    @Override
    public void proposed(long now, int machine, Round round, Block block) {
        write(now, "propose", machine + " " + round + " " + block);
    }

    @Override
    public void certified(long now, int machine, Certificate certificate) {
        write(now, "certify", machine + " " + certificate.kind().noun() + " " + certificate.subject());
    }

    @Override
    public void finalized(long now, int machine, Round round, Block block) {
        write(now, "final", machine + " " + block);
    }

    @Override
    public void syncing(long now, int machine, SyncStatus status) {
        write(now, "sync", machine + " " + status);
    }

    @Override
    public void invalid(long now, int machine, Round round, Block block, String reason) {
        write(now, "invalid", machine + " " + block + ": " + reason);
    }

    @Override
    public void evidenceFound(long now, int machine, Evidence evidence) {
        String proof = evidence.votes().stream()
                .map(vote -> vote.subject().toString())
                .distinct()
                .collect(Collectors.joining(", "));
        write(
                now,
                "accuse",
                machine + " " + evidence.accused() + " "
                        + evidence.misbehaviour().label() + ": " + proof);
    }

    @Override
    public void penalized(long now, int machine, int peer, PeerFault peerFault) {
        write(now, "penalize", machine + " " + peer + " " + peerFault);
    }

    @Override
    public void stopped(long now, int machine, String why) {
        write(now, "stop", machine + " " + why);
    }

    @Override
    public void started(long now, int machine) {
        write(now, "start", Integer.toString(machine));
    }

    @Override
    public void fault(long now, Fault fault) {
        write(now, "fault", fault.toString());
    }

    @Override
    public void healed(long now) {
        write(now, "heal", "");
    }
}
