package io.quorate.cli.hostile;

import io.quorate.cli.hostile.Attack.Delivery;
import io.quorate.cli.hostile.Attack.Source;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The attacks on the messages between replicas. */
final class ConsensusAttacks {
    /** Votes are sent for this many views ahead, all of which a replica still keeps. */
    private static final int VIEWS_AHEAD = 16;

    private static final long DISTANT_VIEW = 1_000_000_000;
    private static final int BLOCK_TRANSACTIONS = 256;

    private final Attacker attacker;
    private final ChainView view;
    private final Overheard overheard;
    private final Forgeries forgeries;

    ConsensusAttacks(Attacker attacker) {
        this.attacker = attacker;
        this.view = attacker.view();
        this.overheard = attacker.overheard();
        this.forgeries = new Forgeries(attacker);
    }

    void addTo(Attacks attacks) {
        addTransactions(attacks);
        addRequests(attacks);
        addHistory(attacks);
        addVotes(attacks);
        addProposals(attacks);
        addCompactProposals(attacks);
        addEvidence(attacks);
    }

    private void addTransactions(Attacks attacks) {
        Source full = sent(() -> forwarded(transactions(Limits.MAX_FORWARDED)));
        attacks.on("wire.Envelope.transactions")
                .repeated(full)
                .refused(sent(() -> forwarded(withForgedLast(transactions(Limits.MAX_FORWARDED - 1)))))
                .by(Delivery.CHAIN)
                .valid(full)
                .relayed(sent(() -> forwarded(transactions(1))));
    }

    private static Message forwarded(List<Transaction> transactions) {
        return new Message.TransactionsMessage(transactions);
    }

    private List<Transaction> transactions(int count) {
        return Stream.generate(attacker::emptyTransaction).limit(count).toList();
    }

    private List<Transaction> withForgedLast(List<Transaction> valid) {
        return Stream.concat(valid.stream(), Stream.of(attacker.forgedTransaction()))
                .toList();
    }

    private void addRequests(Attacks attacks) {
        // A peer that holds nothing and knows no validator is sent everything. One that is far ahead is asked for
        // blocks.
        attacks.on("wire.Envelope.status")
                .validAndRepeated(sent(() -> status(new Round(view.round(0).epoch(), new View(1)), Height.ZERO)))
                .valid(sent(() -> status(view.round(DISTANT_VIEW), new Height(DISTANT_VIEW))))
                .relayed(sent(() -> status(view.round(0), view.consensus().finalizedHeight())));
        attacks.on("wire.Envelope.vote_request")
                .validAndRepeated(replayed(
                        () -> overheard.certificates().next(), shown -> new Message.VoteRequest(shown.round())))
                .refused(sent(() -> new Message.VoteRequest(view.round(DISTANT_VIEW))));
        attacks.on("wire.Envelope.block_request")
                .validAndRepeated(replayed(this::overheardBlock, block -> new Message.BlockRequest(block.id())))
                .valid(replayed(this::overheardBlock, block -> Message.BlockRequest.ofCompact(block.id())))
                .valid(replayed(
                        this::overheardBlock, block -> Message.BlockRequest.ofPositions(block.id(), everyPosition())))
                .refused(sent(() -> new Message.BlockRequest(new BlockId(attacker.nextHash()))));
        // Nobody has requested these transactions.
        attacks.on("wire.Envelope.block_transactions")
                .repeated(replayed(
                        this::overheardBlock, block -> new Message.BlockTransactions(block.id(), block.transactions())))
                .refused(sent(() -> new Message.BlockTransactions(
                        new BlockId(attacker.nextHash()), transactions(BLOCK_TRANSACTIONS))));
        attacks.on("wire.Envelope.range_request")
                .validAndRepeated(sent(() -> new Message.RangeRequest(randomFinalHeight(), Limits.MAX_RANGE)))
                .refused(sent(() -> new Message.RangeRequest(new Height(DISTANT_VIEW), Limits.MAX_RANGE)));
        attacks.on("wire.Envelope.block_response")
                .repeated(replayed(
                        this::overheardBlock, block -> new Message.BlockResponse(block, Optional.empty(), true)))
                .refused(sent(() -> new Message.BlockResponse(
                        forgeries
                                .proposal(view.round(0), transactions(BLOCK_TRANSACTIONS))
                                .block(),
                        overheard.certificates().newest().filter(shown -> shown.kind() == VoteKind.FINALIZE))));
    }

    private static BitSet everyPosition() {
        BitSet positions = new BitSet();
        positions.set(0, BLOCK_TRANSACTIONS);
        return positions;
    }

    private Message status(Round round, Height finalized) {
        Round finalizedRound =
                new Round(round.epoch(), new View(Math.max(0, round.view().number() - 2)));
        return new Message.StatusMessage(new Status(round, finalized, finalizedRound, Signers.none(view.setSize())));
    }

    private Optional<Block> overheardBlock() {
        return overheard.proposals().next().map(message -> message.proposal().block());
    }

    private Height randomFinalHeight() {
        return new Height(1
                + attacker.nextNumber()
                        % Math.max(1, view.consensus().finalizedHeight().number()));
    }

    private void addHistory(Attacks attacks) {
        Signer key = attacker.keys().consensus().signer();
        ChainId chain = attacker.genesis().chain();
        // Each query is new, so the nodes answer it and pass it on to the validators that they can reach.
        Source request = sent(() -> {
            HistoryQuery query = query();
            return new Message.HistoryRequest(query, key.sign(SigningBytes.of(chain, query)));
        });
        Function<List<Vote>, Message> response = votes -> {
            HistoryAnswer answer = new HistoryAnswer(query(), key.publicKey(), Round.GENESIS, true, votes);
            return new Message.HistoryResponse(answer, key.sign(SigningBytes.of(chain, answer)));
        };
        Attacks.Kind requests = attacks.on("wire.Envelope.history_request")
                .repeated(request)
                .refused(sent(() -> new Message.HistoryRequest(query(), key.sign(Frames.NONE))));
        Attacks.Kind responses = attacks.on("wire.Envelope.history_response")
                .repeated(sent(() -> response.apply(history(false))))
                .refused(sent(() -> response.apply(history(true))));
        if (attacker.hasConsensusKey()) {
            requests.relayed(request);
            responses.valid(sent(() -> response.apply(history(false)))).relayed(sent(() -> response.apply(List.of())));
        }
    }

    private HistoryQuery query() {
        return new HistoryQuery(
                attacker.keys().consensus().publicKey(), new BlockTime(attacker.nextNumber()), 1, Round.GENESIS);
    }

    private List<Vote> history(boolean lastIsForged) {
        Epoch epoch = view.round(0).epoch();
        List<Vote> votes = new ArrayList<>();
        for (int number = 1; number <= HistoryAnswer.MAX_VOTES; number++) {
            VoteSubject subject = VoteSubject.nullify(new Round(epoch, new View(number)));
            votes.add(lastIsForged && number == HistoryAnswer.MAX_VOTES ? forged(subject) : attacker.vote(subject));
        }
        return votes;
    }

    private void addVotes(Attacks attacks) {
        attacks.on("wire.Envelope.certificate")
                .validAndRepeated(replayed(() -> overheard.certificates().next(), Message.CertificateMessage::new))
                .refused(replayed(
                        () -> overheard.certificates().next(),
                        real -> new Message.CertificateMessage(Forgeries.withForgedLastSignature(real))));
        Attacks.Kind votes = attacks.on("wire.Envelope.vote")
                .repeated(replayed(() -> overheard.votes().newest(), Message.VoteMessage::new))
                .refused(sent(() -> new Message.VoteMessage(forged(VoteSubject.nullify(nearRound())))));
        if (attacker.hasConsensusKey()) {
            // A node keeps votes of the next epoch unverified, and relays new ones to those that do not know their
            // author.
            votes.valid(sent(() -> new Message.VoteMessage(attacker.vote(VoteSubject.nullify(
                            new Round(view.round(0).epoch().next(), new View(attacker.nextNumber())))))))
                    .relayed(sent(() -> new Message.VoteMessage(
                            forgeries.notarize(nearRound(), new BlockId(attacker.nextHash())))));
        } else {
            votes.valid(replayed(() -> overheard.votes().next(), Message.VoteMessage::new));
        }
    }

    private Vote forged(VoteSubject subject) {
        return new Vote(
                subject, attacker.index(), attacker.keys().consensus().signer().sign(Frames.NONE));
    }

    private Round nearRound() {
        return view.round(attacker.nextNumber() % VIEWS_AHEAD);
    }

    private void addProposals(Attacks attacks) {
        Attacks.Kind proposals = attacks.on("wire.Envelope.proposal")
                .repeated(replayed(() -> overheard.proposals().newest(), message -> message))
                .refused(sent(() -> proposal(withForgedLast(transactions(BLOCK_TRANSACTIONS)))));
        if (attacker.hasConsensusKey()) {
            proposals
                    .valid(sent(() -> proposal(transactions(BLOCK_TRANSACTIONS))))
                    .relayed(sent(() -> proposal(List.of())));
        } else {
            proposals.valid(replayed(() -> overheard.proposals().next(), message -> message));
        }
    }

    /** The attacker's own proposals name transactions that nobody has. */
    private void addCompactProposals(Attacks attacks) {
        Attacks.Kind proposals = attacks.on("wire.Envelope.compact_proposal")
                .repeated(replayed(() -> overheard.proposals().newest(), Message.CompactProposal::of))
                .refused(replayed(() -> overheard.proposals().newest(), this::withFalseNames));
        if (attacker.hasConsensusKey()) {
            proposals.valid(sent(() -> Message.CompactProposal.of(proposal(transactions(BLOCK_TRANSACTIONS)))));
        } else {
            proposals.valid(replayed(() -> overheard.proposals().next(), Message.CompactProposal::of));
        }
    }

    private Message withFalseNames(Message.ProposalMessage real) {
        return new Message.CompactProposal(
                real.proposal().block().header(),
                Stream.generate(attacker::nextHash).limit(BLOCK_TRANSACTIONS).toList(),
                real.proposal().vote(),
                real.entry());
    }

    /**
     * A proposal for the current view if the attacker leads it, and otherwise for one whose leader no node looks up.
     */
    private Message.ProposalMessage proposal(List<Transaction> body) {
        boolean leads = view.consensus().leader().index().equals(attacker.index());
        Round round = view.round(leads ? 0 : DISTANT_VIEW + attacker.nextNumber() % DISTANT_VIEW);
        return new Message.ProposalMessage(
                forgeries.proposal(round, body), overheard.certificates().newest());
    }

    private void addEvidence(Attacks attacks) {
        Supplier<Round> anyRound = () -> view.round(attacker.nextNumber() % DISTANT_VIEW);
        attacks.on("wire.Envelope.evidence")
                .refused(evidence(() -> forgeries.conflictingVotes(
                        new Round(view.round(0).epoch().next(), new View(attacker.nextNumber())))));
        attacks.on("wire.Evidence.conflicting_certificates")
                .refused(replayed(forgeries::conflictingCertificates, Message.EvidenceMessage::new));
        addEvidence(
                attacks.on("wire.Evidence.invalid_header"),
                () -> forgeries.invalidHeader(anyRound.get(), true),
                () -> forgeries.invalidHeader(anyRound.get(), false));
        addEvidence(
                attacks.on("wire.Evidence.invalid_transaction"),
                () -> forgeries.invalidTransaction(anyRound.get(), attacker.forgedTransaction()),
                () -> forgeries.invalidTransaction(anyRound.get(), attacker.emptyTransaction()));
        addEvidence(
                attacks.on("wire.Evidence.conflicting_votes"),
                () -> forgeries.conflictingVotes(anyRound.get()),
                () -> Forgeries.withForgedSecondVote(forgeries.conflictingVotes(anyRound.get())));
    }

    /**
     * A validator accuses itself. Honest nodes broadcast such evidence, and submit it to the chain with their own keys.
     */
    private void addEvidence(Attacks.Kind kind, Supplier<Evidence> proven, Supplier<Evidence> unproven) {
        kind.refused(evidence(unproven));
        if (attacker.hasConsensusKey()) {
            kind.repeated(evidence(proven)).relayed(evidence(proven));
        }
    }

    private static Source evidence(Supplier<Evidence> evidence) {
        return sent(() -> new Message.EvidenceMessage(evidence.get()));
    }

    private static Source sent(Supplier<Message> message) {
        return sender -> Frames.of(message.get());
    }

    /** Sends a message that is made from something overheard, and nothing until there is such a thing. */
    private static <T> Source replayed(Supplier<Optional<T>> heard, Function<T, Message> message) {
        return sender -> heard.get().map(message).map(Frames::of).orElse(Frames.NONE);
    }
}
