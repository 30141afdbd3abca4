package io.quorate.simulator.module;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.EventQueue;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;

/** What the simulated clients of an application can see and do in one run. Use it only on the thread of that run. */
public interface ClientContext {
    Scenario scenario();

    ChainId chain();

    /** Virtual time, in microseconds from the start of the run. */
    EventQueue queue();

    /** The clients' clock, in the milliseconds of block times. */
    long nowMillis();

    /** Runs an action after a pause in microseconds, which is longer while the run waits for the members' motions. */
    void afterPause(long micros, Runnable action);

    /** Whether the nodes have converged after the faults. Clients must submit nothing from then on. */
    boolean isStopped();

    /** The keys of the member that runs a validator. It may be Byzantine, be expelled, or not be admitted yet. */
    MemberKeys member(int validator);

    /** A founder that is never expelled, and is honest if any founder is. */
    MemberKeys steadyMember();

    /** The keys of the instances that the members register early in each run that has a load. */
    List<Signer> instanceKeys();

    /** The full name of the instance whose key has this index. */
    String instance(int index);

    /** The longest chain of an honest node. Empty while, after a power loss, it lacks a block that was final. */
    Optional<MemoryBlockStore> currentChain();

    /** Whether any honest node has finalized a transaction. */
    boolean isFinal(TransactionId transaction);

    /** Signs a new transaction that expires in ten minutes. */
    Transaction transaction(Signer sender, Operation... operations);

    /** Signs a new transaction that expires in so many milliseconds. */
    Transaction expiring(Signer sender, long inMillis, Operation... operations);

    /** Submits a transaction to a random node at once. It may be refused, or be lost. */
    void submit(Transaction transaction);

    /**
     * Submits a transaction in an event of its own, to a node that {@code choice} draws. Use this while reading {@link
     * #currentChain}: a submission may make the node lose power, and its chain would then go back.
     */
    void submitSoon(Transaction transaction, SeededRandom choice);
}
