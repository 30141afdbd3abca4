package io.quorate.node.runtime;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Forwards events to several observers, in order. Events carry data signed by Byzantine validators, so an exception
 * from a reporting observer loses only that event and does not stop the node. Used by the replica's thread only.
 */
final class Observers implements Observer {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private final List<Observer> reporting;
    private final List<Observer> essential;

    /** The kinds of observers that have failed. Only the first failure of each is an error in the log. */
    private final Set<String> failed = new HashSet<>();

    /**
     * Forwards to the reporting observers first.
     *
     * @param essential observers required for correctness; their exceptions stop the node
     */
    Observers(List<Observer> reporting, List<Observer> essential) {
        this.reporting = List.copyOf(reporting);
        this.essential = List.copyOf(essential);
    }

    private void forEach(Consumer<Observer> event) {
        for (Observer observer : reporting) {
            try {
                event.accept(observer);
            } catch (RuntimeException e) {
                String name = observer.getClass().getSimpleName();
                LOG.atLevel(failed.add(name) ? Level.ERROR : Level.DEBUG)
                        .setCause(e)
                        .log("{} missed an event, which is a bug: please report it. The node keeps running", name);
            }
        }
        essential.forEach(event);
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        forEach(observer -> observer.entered(round, leader, by));
    }

    @Override
    public void proposed(Round round, ValidatorIndex leader, Block block) {
        forEach(observer -> observer.proposed(round, leader, block));
    }

    @Override
    public void cast(Vote vote) {
        forEach(observer -> observer.cast(vote));
    }

    @Override
    public void counted(Vote vote) {
        forEach(observer -> observer.counted(vote));
    }

    @Override
    public void heard(Vote vote) {
        forEach(observer -> observer.heard(vote));
    }

    @Override
    public void certified(Certificate certificate) {
        forEach(observer -> observer.certified(certificate));
    }

    @Override
    public void refused(Subject subject, String reason) {
        forEach(observer -> observer.refused(subject, reason));
    }

    @Override
    public void invalid(Round round, ValidatorIndex leader, Block block, String reason) {
        forEach(observer -> observer.invalid(round, leader, block, reason));
    }

    @Override
    public void unproposable(Round round, Optional<TransactionId> culprit, String reason) {
        forEach(observer -> observer.unproposable(round, culprit, reason));
    }

    @Override
    public void accused(Evidence evidence) {
        forEach(observer -> observer.accused(evidence));
    }

    @Override
    public void known(Evidence evidence) {
        forEach(observer -> observer.known(evidence));
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        forEach(observer -> observer.finalized(round, block, results, events, certificate));
    }

    @Override
    public void silenced(Epoch epoch, String proof) {
        forEach(observer -> observer.silenced(epoch, proof));
    }

    @Override
    public void halted(Height height) {
        forEach(observer -> observer.halted(height));
    }

    @Override
    public void submitted(TransactionId id, Optional<Application.Refusal> refusal) {
        forEach(observer -> observer.submitted(id, refusal));
    }

    @Override
    public void pooled(Transaction transaction) {
        forEach(observer -> observer.pooled(transaction));
    }
}
