package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.Chain;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.snapshot.DerivedEntries;
import io.quorate.chain.state.Space;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.LedgerQueries.DecisionView;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Access;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A chain of blocks executed by the ledger, without consensus. Transactions have dummy signatures, since the ledger
 * does not verify them.
 */
final class LedgerTestChain {
    static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {1}));
    static final PublicKey ANNA = key("anna");
    static final PublicKey BEN = key("ben");
    static final Duration MINUTE = Duration.ofMinutes(1);

    private static final Signature NO_SIGNATURE = Signature.of(new byte[64]);

    private Chain ledger;
    private final Genesis genesis;
    private MemoryState entries = new MemoryState();
    private final List<Event> events = new ArrayList<>();
    private long height;
    private BlockTime time = new BlockTime(1_700_000_000_000L);
    private long salt;
    private Hash root;

    LedgerTestChain(LedgerTerms limits) {
        this(limits, 10, 10, 10);
    }

    /** A chain with the validators alice, bob and charlie and these stakes. */
    LedgerTestChain(LedgerTerms limits, long alice, long bob, long charlie) {
        this(limits, Access.OPEN, alice, bob, charlie);
    }

    LedgerTestChain(LedgerTerms limits, Access access, long alice, long bob, long charlie) {
        genesis = limited(limits, genesis(time, alice, bob, charlie)).withAccess(access);
        ledger = ledger(limits, genesis);
        Execution execution = ledger.genesis(genesis);
        store(execution.changes());
        root = execution.stateRoot();
    }

    static LedgerTestChain fresh() {
        return new LedgerTestChain(LedgerTerms.DEFAULT);
    }

    static Chain ledger(LedgerTerms limits, Genesis genesis) {
        return Ledger.chain(limited(limits, genesis), SignatureSchemes.ed25519(), SignatureSchemes.ed25519());
    }

    private static Genesis limited(LedgerTerms limits, Genesis genesis) {
        return genesis.withModules(limits.modules());
    }

    static Genesis genesis(BlockTime time) {
        return genesis(time, 10, 10, 10);
    }

    private static Genesis genesis(BlockTime time, long alice, long bob, long charlie) {
        List<Genesis.Member> members = List.of(member("alice", alice), member("bob", bob), member("charlie", charlie));
        return new Genesis(
                        CHAIN,
                        "test",
                        true,
                        time,
                        "ed25519",
                        Duration.ofMillis(500),
                        MINUTE,
                        MINUTE,
                        new BlockLimits(1 << 20, 10_000),
                        members)
                .withModules(Ledger.SPECS);
    }

    private static Genesis.Member member(String name, long stake) {
        return new Genesis.Member(name, key(name + " votes"), key(name + " account"), new VotingPower(stake));
    }

    static PublicKey key(String name) {
        return PublicKey.of(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    /** A unique transaction that expires a minute after the last block. */
    Transaction transaction(PublicKey sender, Operation... operations) {
        return transaction(sender, time.plus(MINUTE), operations);
    }

    Transaction transaction(PublicKey sender, BlockTime expiry, Operation... operations) {
        return transactionOf(
                sender, expiry, Arrays.stream(operations).map(Operation::encode).toList());
    }

    Transaction transactionOf(PublicKey sender, BlockTime expiry, List<byte[]> operations) {
        return new Transaction.Draft(CHAIN, sender, new Transaction.Salt(0, salt++), expiry, operations)
                .signed(NO_SIGNATURE);
    }

    /** Goes on as a restarted chain with the same validators, whose state is copied in parts of this size. */
    void restart(int part) {
        SortedMap<StateKey, byte[]> restarted = entries();
        ledger = RestartStateTest.restart(genesis, genesis.members(), restarted, part);
        entries = MemoryState.of(restarted);
    }

    /** Sets the time of the next block. */
    void nextAt(BlockTime at) {
        assertThat(at).isGreaterThan(time);
        time = new BlockTime(at.millis() - 1_000);
    }

    /** Executes a block one second after the last and returns the results. */
    List<TransactionResult> block(Transaction... transactions) {
        return block(time.plus(Duration.ofSeconds(1)), List.of(transactions));
    }

    List<TransactionResult> block(BlockTime at, List<Transaction> transactions) {
        Outcome outcome = tryBlock(at, transactions);
        assertThat(outcome).isInstanceOf(Execution.class);
        Execution execution = (Execution) outcome;
        assertThat(execution.next()).isEqualTo(genesis.validators());
        time = at;
        height++;
        root = execution.stateRoot();
        store(execution.changes());
        events.addAll(execution.events());
        assertThat(state().root()).isEqualTo(root);
        return execution.results();
    }

    Outcome tryBlock(BlockTime at, List<Transaction> transactions) {
        return ledger.execute(state(), context(at), transactions);
    }

    /** The context of the next block. */
    BlockContext context(BlockTime at) {
        return new BlockContext(
                new Height(height + 1), new Epoch(1), at, genesis.validators(), new ValidatorIndex(0), false);
    }

    /** Executes a block with one transaction and returns its result. */
    TransactionResult apply(PublicKey sender, Operation... operations) {
        return block(transaction(sender, operations)).get(0);
    }

    /** Executes a transaction that must succeed and returns the result of its last operation. */
    Result succeed(PublicKey sender, Operation... operations) {
        TransactionResult result = apply(sender, operations);
        assertThat(result).isInstanceOf(TransactionResult.Ok.class);
        List<byte[]> results = ((TransactionResult.Ok) result).results();
        assertThat(results).hasSameSizeAs(operations);
        return Ledger.result(results.get(results.size() - 1));
    }

    /** Executes a transaction that must fail and returns the failure code. */
    FailureCode fail(PublicKey sender, Operation... operations) {
        TransactionResult result = apply(sender, operations);
        assertThat(result).isInstanceOf(TransactionResult.Failed.class);
        return FailureCode.valueOf(((TransactionResult.Failed) result).code());
    }

    Chain ledger() {
        return ledger;
    }

    MerkleState state() {
        return entries;
    }

    /** A copy of the state that later blocks do not change. */
    MerkleState copyOfState() {
        return entries.copy();
    }

    /** Number of entries, including derived ones. */
    int size() {
        return entries.entries().size();
    }

    /** Number of ids that the transaction index must have: those that a restored node derives. */
    int known() {
        List<StateKey> derived = new ArrayList<>();
        new DerivedEntries(entries, changes -> derived.addAll(changes.entries().keySet()))
                .add(entries.entries().entrySet().stream()
                        .filter(entry -> Space.WINDOW.isOf(entry.getKey()))
                        .map(entry -> new StateEntry(entry.getKey(), entry.getValue()))
                        .toList());
        return derived.size();
    }

    SortedMap<StateKey, byte[]> entries() {
        return new TreeMap<>(entries.entries());
    }

    LedgerQueries queries() {
        return new LedgerQueries(state());
    }

    /** The decision on a topic after the last block. */
    Optional<DecisionView> decision(String topic) {
        return queries().decision(topic, time);
    }

    List<Event> events() {
        return events;
    }

    /** All events so far with this name. */
    List<Event> events(String name) {
        return events.stream().filter(event -> event.name().equals(name)).toList();
    }

    Hash root() {
        return root;
    }

    Height height() {
        return new Height(height);
    }

    BlockTime time() {
        return time;
    }

    private void store(StateChanges changes) {
        entries.apply(changes);
    }

    /** Writes or deletes an entry without a block. */
    void set(StateKey key, Optional<byte[]> value) {
        store(StateChanges.of(entries, Map.of(key, value)));
    }
}
