package io.quorate.benchmarks;

import io.quorate.api.application.Applications;
import io.quorate.chain.Chain;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A ledger with its state in memory, advanced block by block. Transaction signatures are neither made nor checked. */
final class LedgerState {
    static final int MAX_BLOCK_TRANSACTIONS = 10_000;

    /** A member without stake, and the name of its operator key. */
    static final String CLIENT = "client";

    private static final SignatureScheme ED25519 = SignatureSchemes.ed25519();
    private static final Signature UNCHECKED = Signature.of(new byte[64]);
    static final long BLOCK_MILLIS = 100;
    private static final long STAKE = 100;

    /** Cache of derived public keys: each benchmark setup needs the same ten thousand. */
    private static final ConcurrentMap<String, PublicKey> KEYS = new ConcurrentHashMap<>();

    private final Genesis genesis;
    private final Chain ledger;
    private final MemoryState entries = new MemoryState();
    private ValidatorSet set;
    private Epoch epoch = new Epoch(1);
    private long height;
    private long salt;

    /**
     * Starts at genesis.
     *
     * @param validators number of validators in the first set, each with stake {@value #STAKE}
     * @param outsiders number of further members, with the same stake and no validator
     */
    LedgerState(int validators, int outsiders) {
        this(validators, outsiders, Applications.modules().specs());
    }

    LedgerState(int validators, int outsiders, List<ModuleSpec> modules) {
        this.genesis = new Genesis(
                        new ChainId(Sha256.hash(bytes("benchmark"))),
                        "benchmark",
                        true,
                        new BlockTime(0),
                        ED25519.id(),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        Duration.ofHours(1),
                        new BlockLimits(4 << 20, MAX_BLOCK_TRANSACTIONS),
                        IntStream.range(0, validators)
                                .mapToObj(LedgerState::member)
                                .toList())
                .withModules(modules);
        this.set = genesis.validators();
        this.ledger = Applications.modules().chain(genesis, ED25519, ED25519);
        apply(ledger.genesis(genesis).changes());
        plant(state -> {
            admit(state, CLIENT, key(CLIENT));
            for (int number = 0; number < outsiders; number++) {
                PublicKey account = key(outsider(number));
                admit(state, "outsider-" + number, account);
                StakeTotals.open(state, ValidatorAccount.outside(account, new VotingPower(STAKE)));
            }
        });
    }

    /** Adds a member without stake, whose one key is both its owner key and its operator key. */
    private static void admit(Overlay state, String name, PublicKey key) {
        new MemberRegistry(state, event -> {}).found(new Genesis.Member(name, key, key, new VotingPower(STAKE)));
    }

    /** Registers instances that may write all names of their member. The key of each has the instance's name. */
    void register(List<String> instances) {
        plant(state -> {
            MemberRegistry registry = new MemberRegistry(state, event -> {});
            instances.forEach(instance -> registry.registerInstance(instance, key(instance), List.of("")));
        });
    }

    /** Changes the state without a block, because the signatures of these changes would take most of a setup's time. */
    private void plant(Consumer<Overlay> change) {
        Overlay state = new Overlay(entries);
        change.accept(state);
        apply(StateChanges.of(entries, state.changes()));
    }

    /** Name of the account of the genesis validator with this number. */
    static String account(int validator) {
        return "account " + validator;
    }

    static String consensus(int validator) {
        return "consensus " + validator;
    }

    /** Name of the account of a member that has stake and no validator. */
    static String outsider(int number) {
        return "outsider " + number;
    }

    static String name(int validator) {
        return "validator-" + validator;
    }

    private static Genesis.Member member(int number) {
        return new Genesis.Member(name(number), key(consensus(number)), key(account(number)), new VotingPower(STAKE));
    }

    static PublicKey key(String name) {
        return KEYS.computeIfAbsent(name, known -> signer(known).publicKey());
    }

    static Signer signer(String name) {
        return ED25519.signer(Sha256.hash(bytes(name)).toBytes());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    ChainId chain() {
        return genesis.chain();
    }

    /** The validator set of the next block. */
    ValidatorSet set() {
        return set;
    }

    BlockTime time() {
        return new BlockTime((height + 1) * BLOCK_MILLIS);
    }

    Transaction transaction(PublicKey sender, Operation... operations) {
        return new Transaction.Draft(
                        genesis.chain(),
                        sender,
                        new Transaction.Salt(1, salt++),
                        time().plus(Duration.ofMinutes(30)),
                        Arrays.stream(operations).map(Operation::encode).toList())
                .signed(UNCHECKED);
    }

    MerkleState read() {
        return entries;
    }

    /** Executes a block of these transactions without changing the state. */
    Execution execute(List<Transaction> transactions) {
        return execute(transactions, false);
    }

    /** Executes as many of the first transactions as the work limit allows, without changing the state. */
    Execution propose(List<Transaction> transactions) {
        return (Execution) ledger.propose(read(), context(false), transactions, () -> Long.MAX_VALUE);
    }

    private BlockContext context(boolean lastOfEpoch) {
        return new BlockContext(
                new Height(height + 1),
                epoch,
                time(),
                set,
                new ValidatorIndex((int) (height % set.size())),
                lastOfEpoch);
    }

    private Execution execute(List<Transaction> transactions, boolean lastOfEpoch) {
        Application.Outcome outcome = ledger.execute(read(), context(lastOfEpoch), transactions);
        if (outcome instanceof Execution execution) {
            return execution;
        }
        throw new IllegalStateException("the block is invalid: " + outcome);
    }

    /**
     * Executes these transactions in as many blocks as needed, and applies the result.
     *
     * @throws IllegalStateException if a transaction fails
     */
    void run(List<Transaction> transactions) {
        for (int from = 0; from < transactions.size(); ) {
            Execution execution = propose(transactions.subList(from, Math.min(transactions.size(), from + 1_000)));
            from += execution.results().size();
            requireAllOk(execution);
            add(execution);
        }
    }

    /** Ends the epoch with an empty block. */
    void endEpoch() {
        Execution execution = execute(List.of(), true);
        add(execution);
        set = execution.next();
        epoch = epoch.next();
    }

    private void add(Execution execution) {
        apply(execution.changes());
        height++;
    }

    /** Guards against measuring transactions that fail early. */
    static void requireAllOk(Execution execution) {
        for (TransactionResult result : execution.results()) {
            if (!(result instanceof TransactionResult.Ok)) {
                throw new IllegalStateException("a transaction failed: " + result);
            }
        }
    }

    private void apply(StateChanges changes) {
        entries.apply(changes);
    }

    /**
     * Advances to a block at or after this time, then adds empty blocks until the ledger has deleted all expired
     * entries.
     */
    void advanceTo(BlockTime then) {
        height = Math.max(height, (then.millis() + BLOCK_MILLIS - 1) / BLOCK_MILLIS - 1);
        boolean cleared;
        do {
            Execution execution = execute(List.of());
            add(execution);
            cleared = execution.changes().entries().values().stream().allMatch(Optional::isPresent);
        } while (!cleared);
    }
}
