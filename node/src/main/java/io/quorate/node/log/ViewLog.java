package io.quorate.node.log;

import io.quorate.node.health.ValidatorNames;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the proposal, the votes and the certificates of each view in words, for {@code --log views=debug}. Not thread-safe. */
public final class ViewLog implements Observer {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.views");

    private final ValidatorNames names;
    private Round current = Round.GENESIS;
    private ValidatorIndex currentLeader = new ValidatorIndex(0);

    public ViewLog(ValidatorNames names) {
        this.names = names;
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        current = round;
        currentLeader = leader;
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "view {} begins {}, and {} leads it",
                    round,
                    by.map(certificate -> "after the " + certificate.kind().noun() + " of view " + certificate.round())
                            .orElse("its epoch"),
                    names.of(round.epoch(), leader));
        }
    }

    @Override
    public void proposed(Round round, ValidatorIndex leader, Block block) {
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "view {}: block {} of {} has height {} and {}",
                    round,
                    block.id().shortHex(),
                    names.of(round.epoch(), leader),
                    block.height(),
                    LogObserver.count(block.header().transactionCount()));
        }
    }

    @Override
    public void counted(Vote vote) {
        log(vote, "");
    }

    @Override
    public void heard(Vote vote) {
        log(vote, ", after the quorum");
    }

    private void log(Vote vote, String remark) {
        if (LOG.isDebugEnabled()) {
            Round round = vote.subject().round();
            // A proposal is a block with its leader's vote.
            boolean isProposal = vote.subject().kind() == VoteKind.NOTARIZE
                    && round.equals(current)
                    && vote.validator().equals(currentLeader);
            LOG.debug(
                    "view {}: {} {}votes to {}{}",
                    round,
                    names.of(round.epoch(), vote.validator()),
                    isProposal ? "proposes and " : "",
                    words(vote.subject()),
                    remark);
        }
    }

    /** What a vote asks for, such as {@code notarize block 84ec6dd4}. */
    static String words(VoteSubject subject) {
        return subject.kind().verb()
                + (subject.kind() == VoteKind.NULLIFY
                        ? " the view"
                        : " block " + subject.block().shortHex());
    }

    @Override
    public void certified(Certificate certificate) {
        if (LOG.isDebugEnabled()) {
            String outcome = switch (certificate.kind()) {
                case NOTARIZE -> "block " + certificate.subject().block().shortHex() + " is notarized";
                case FINALIZE -> "block " + certificate.subject().block().shortHex() + " is final";
                case NULLIFY -> "the view is nullified";
            };
            LOG.debug("view {}: {}, {}", certificate.round(), outcome, LogObserver.signers(names, certificate));
        }
    }
}
