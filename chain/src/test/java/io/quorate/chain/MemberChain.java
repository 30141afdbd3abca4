package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.Tally;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.slashing.Slash;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.chain.snapshot.DerivedEntries;
import io.quorate.chain.snapshot.RestartState;
import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A chain of members without consensus, for the tests of the chain and of its modules. Blocks are one second apart, and
 * the validators propose them in turn. Transactions have dummy signatures, since execution does not verify them.
 *
 * <p>Keys have names: member {@code a} begins with "a owner", "a operator", "a node" and "a consensus". Unless a
 * subclass chooses other modules, the chain runs version 1 of {@link Notes}.
 */
public class MemberChain {
    public static final SignatureScheme SCHEME = SignatureSchemes.ed25519();
    public static final ChainId ID = new ChainId(Sha256.hash(new byte[] {1}));
    public static final Duration MINUTE = Duration.ofMinutes(1);
    static final int MAX_BLOCK_TRANSACTIONS = 10_000;
    static final String OK = "ok";

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final BlockTime START = new BlockTime(1_700_000_000_000L);

    // Keys and files are cached, because deriving and signing them takes most of the time of a short test.
    private static final Map<String, Signer> KEYS = new ConcurrentHashMap<>();
    private static final Map<String, MemberFile> FILES = new ConcurrentHashMap<>();

    Genesis genesis;
    final List<Event> events = new ArrayList<>();
    Chain chain;
    ValidatorSet set;
    Epoch epoch = new Epoch(1);
    BlockTime time = START;
    private final List<ChainModule<?, ?, ?, ?>> modules;
    private final Map<Epoch, ValidatorSet> sets = new TreeMap<>();
    private MemoryState entries = new MemoryState();
    private Optional<NodeHistories> others = Optional.empty();
    private Hash history = Hash.ZERO;
    private long height;
    private long salt;
    private int proposer;

    /** Writes the name of a call if its sender may. Its setting must not be negative. */
    static class Notes implements ChainModule<Int64Value, StringValue, StringValue, StringValue> {
        static final StringValue TEXT = StringValue.getDefaultInstance();
        static final Table<StringValue> NOTES = Table.of("notes", "notes", TEXT);
        static final FailureReason FORBIDDEN = FailureReason.of("FORBIDDEN", "not the sender's name");
        private final int version;

        Notes(int version) {
            this.version = version;
        }

        @Override
        public ModuleSchema<Int64Value, StringValue, StringValue, StringValue> schema() {
            return ModuleSchema.of("notes", version, Int64Value.of(0), TEXT, TEXT, TEXT)
                    .withTables(NOTES)
                    .withFailures(FORBIDDEN);
        }

        @Override
        public void initialize(Store store, Int64Value settings) {
            if (settings.getValue() < 0) {
                throw new IllegalArgumentException("negative");
            }
        }

        @Override
        public void migrate(Store store, int fromVersion) {
            store.put(NOTES, "migrated", StringValue.of("from " + fromVersion));
        }

        @Override
        public StringValue execute(CallContext context, StringValue name) {
            if (!context.mayWrite(name.getValue())) {
                throw FORBIDDEN.reject();
            }
            StringValue note = StringValue.of("v" + version + " setting "
                    + context.settings(Int64Value.class).getValue());
            context.put(NOTES, name.getValue(), note);
            return note;
        }

        @Override
        public Message query(ReadContext context, StringValue name) {
            return context.getOrDefault(NOTES, name.getValue());
        }
    }

    public MemberChain(Genesis genesis, List<ChainModule<?, ?, ?, ?>> modules) {
        this.genesis = genesis;
        this.modules = modules;
        install();
        begin(epoch, genesis.validators());
        entries.apply(chain.genesis(genesis).changes());
    }

    private MemberChain(Staking staking, long... stakes) {
        this(
                genesis(
                                true,
                                IntStream.range(0, stakes.length)
                                        .mapToObj(at -> founder(name(at), stakes[at]))
                                        .toList())
                        .withStaking(staking)
                        .withModules(List.of(new Notes(1).schema().spec(Int64Value.of(0)))),
                List.of(new Notes(1)));
    }

    /** A chain of a, b, c and d with 10 stake each, of which three are a quorum. */
    MemberChain() {
        this(Staking.DEFAULT, 10, 10, 10, 10);
    }

    /** A chain whose founders {@code a}, {@code b}, ... have these stakes. */
    public static MemberChain of(long... stakes) {
        return of(Staking.DEFAULT, stakes);
    }

    static MemberChain of(Staking staking, long... stakes) {
        return new MemberChain(staking, stakes);
    }

    /** A genesis without modules, and without a limit on what members store. */
    public static Genesis genesis(boolean development, List<Genesis.Member> founders) {
        return new Genesis(
                        ID,
                        "members",
                        development,
                        START,
                        SCHEME.id(),
                        Duration.ofMillis(250),
                        SECOND,
                        MINUTE,
                        new BlockLimits(1 << 20, MAX_BLOCK_TRANSACTIONS),
                        founders)
                .withStorageBudget(StorageBudget.UNLIMITED);
    }

    /** Restarts the node with these further modules. */
    final void install(Notes... more) {
        List<ChainModule<?, ?, ?, ?>> all = new ArrayList<>(modules);
        all.addAll(List.of(more));
        chain = new Chain(genesis, all, SCHEME, SCHEME, ModuleErrors.IGNORE);
    }

    private void begin(Epoch next, ValidatorSet validators) {
        epoch = next;
        set = validators;
        sets.put(next, validators);
    }

    /** Goes on as a restarted chain with these validators. It keeps the id that requests are signed for. */
    void restart(Genesis.Member... validators) {
        restart(ID, List.of(validators), Integer.MAX_VALUE);
    }

    /** Goes on as the restarted chain of this id, whose first state is copied in parts of so many entries. */
    public void restart(ChainId id, List<Genesis.Member> validators, int part) {
        genesis = genesis.restarted(
                id,
                time,
                validators,
                genesis.parameters(),
                new Genesis.Restart(ID, new Height(1), new BlockId(Hash.ZERO), Hash.ZERO));
        List<StateEntry> old = stateEntries();
        entries = new MemoryState();
        while (!old.isEmpty()) {
            List<StateEntry> next = old.subList(0, Math.min(part, old.size()));
            write(RestartState.inherit(entries, next).entries());
            next.clear();
        }
        write(RestartState.seatValidators(entries, genesis).entries());
        new DerivedEntries(entries, entries::apply).add(stateEntries());
        install();
        begin(new Epoch(1), genesis.validators());
    }

    private List<StateEntry> stateEntries() {
        return entries().entrySet().stream()
                .map(entry -> new StateEntry(entry.getKey(), entry.getValue()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    // ---- members and keys

    /** The name of a founder of {@link #of}. */
    static String name(int index) {
        return index < 26 ? String.valueOf((char) ('a' + index)) : "v" + index;
    }

    public static Signer key(String name) {
        return KEYS.computeIfAbsent(
                name, seed -> SCHEME.signer(Sha256.hash(Encoding.utf8(seed)).toBytes()));
    }

    static ByteString address(String key) {
        return Members.bytes(key(key).publicKey());
    }

    /** The account of a member, which is its first owner key. */
    public static PublicKey account(String member) {
        return key(member + " owner").publicKey();
    }

    public static PublicKey operator(String member) {
        return key(member + " operator").publicKey();
    }

    /** The first consensus key of a member. Any other name gives a key that nobody has used. */
    public static Signer votes(String name) {
        return key(name + " consensus");
    }

    public static MemberFile file(String member) {
        return FILES.computeIfAbsent(
                member,
                name -> MemberFiles.create(
                        name,
                        Stream.of(Role.OWNER, Role.OPERATOR, Role.NODE, Role.CONSENSUS)
                                .map(role -> Map.entry(role, key(name + " " + Members.label(role))))
                                .toList(),
                        List.of()));
    }

    public static Genesis.Member founder(String name, long stake) {
        return MemberFiles.founder(file(name), new VotingPower(stake));
    }

    /** Lets the validators admit members with this stake each, by one proposal in one block. */
    public MemberChain admitting(long stake, String... names) {
        Proposal.Builder proposal = propose().toBuilder();
        Stream.of(names)
                .forEach(name -> proposal.addActionsBuilder()
                        .getAdmitBuilder()
                        .setFile(file(name))
                        .setStake(stake));
        block(
                false,
                set.validators().stream()
                        .map(validator -> ConsensusKeys.validator(entries, validator.key())
                                .name())
                        .map(member -> transaction("a node", approval(member, proposal.build())))
                        .toList());
        Stream.of(names)
                .forEach(name -> assertThat(new Members(entries).find(name)).isPresent());
        return this;
    }

    // ---- operations

    static Operation write(String name) {
        return Operation.of("notes", StringValue.of(name));
    }

    public static Operation join(String member) {
        return join(member, votes(member));
    }

    static Operation join(String member, Signer key) {
        return StakingCalls.join(key.publicKey(), key.sign(KeyProofs.join(ID, account(member), key.publicKey())));
    }

    public static Operation rotation(String member, Signer old, Signer next) {
        byte[] statement = KeyProofs.rotation(ID, account(member), old.publicKey(), next.publicKey());
        return StakingCalls.rotateKey(next.publicKey(), old.sign(statement), next.sign(statement));
    }

    public static Consumer<Action.Builder> setStake(String member, long stake) {
        return action -> action.getSetStakeBuilder().setMember(member).setStake(stake);
    }

    Operation register(String instance, String key, String... prefixes) {
        return KeyPossession.registerInstance(
                instance,
                key(key),
                Members.key(member(Names.member(instance).orElseThrow()).getOwner()),
                List.of(prefixes));
    }

    GovernanceProto.NewKey newKey(String member, String key, Role role) {
        return OwnerRequests.newKey(
                key(key),
                member,
                role == Role.OWNER
                        ? key(key).publicKey()
                        : Members.key(member(member).getOwner()),
                role);
    }

    /** The next request of a member, which expires in a day. */
    GovernanceProto.OwnerRequest request(String member, Consumer<OwnerAction.Builder> action) {
        OwnerAction.Builder builder = OwnerAction.newBuilder();
        action.accept(builder);
        return OwnerRequests.of(
                ID, member, member(member).getSequence() + 1, time.plus(Duration.ofDays(1)), List.of(builder.build()));
    }

    static Operation signed(GovernanceProto.OwnerRequest request, String key) {
        return OwnerRequests.operation(OwnerRequests.sign(request, key(key)));
    }

    @SafeVarargs
    public final Proposal propose(Consumer<Action.Builder>... actions) {
        Proposal.Builder proposal = Proposal.newBuilder()
                .setSalt(ByteString.copyFrom(ByteBuffer.allocate(Proposals.SALT_BYTES)
                        .putLong(salt++)
                        .array()))
                .setExpiry(time.plus(Proposals.DEFAULT_LIFETIME).millis());
        for (Consumer<Action.Builder> action : actions) {
            action.accept(proposal.addActionsBuilder());
        }
        return proposal.build();
    }

    /** The next request of a member, signed by its first owner key, which approves a proposal. */
    Operation approval(String member, Proposal proposal) {
        return signed(request(member, action -> action.setApprove(proposal)), member + " owner");
    }

    /** The submission of evidence that a member proposed a block of too many transactions in an epoch. */
    Operation evidenceOperation(String member, Epoch in) {
        return new SubmitEvidence(invalidProposal(member, in, 7));
    }

    /** Evidence of two finalize votes by a validator in one view. */
    public Evidence equivocation(String name, Epoch in, long view) {
        return equivocation(votes(name), in, view);
    }

    public Evidence equivocation(Signer signer, Epoch in, long view) {
        List<Vote> votes = new ArrayList<>();
        for (byte block = 1; block <= 2; block++) {
            BlockId id = new BlockId(Sha256.hash(new byte[] {block}));
            votes.add(vote(signer, VoteSubject.finalize(new Round(in, new View(view)), View.ZERO, id)));
        }
        return Evidence.of(votes.get(0), votes.get(1)).orElseThrow();
    }

    /** Evidence of two finalizations of one view, both signed by the same validators. */
    public Evidence collusion(Epoch in, long view, String... names) {
        List<Certificate> certificates = new ArrayList<>();
        for (byte block = 1; block <= 2; block++) {
            BlockId id = new BlockId(Sha256.hash(new byte[] {block}));
            certificates.add(certificate(VoteSubject.finalize(new Round(in, new View(view)), View.ZERO, id), names));
        }
        return Evidence.of(certificates.get(0), certificates.get(1)).orElseThrow();
    }

    private Certificate certificate(VoteSubject subject, String... names) {
        Signers signers = Signers.none(set(subject.round().epoch()).size());
        TreeMap<ValidatorIndex, Signature> signatures = new TreeMap<>();
        for (String name : names) {
            Vote vote = vote(votes(name), subject);
            signers = signers.with(vote.validator());
            signatures.put(vote.validator(), vote.signature());
        }
        return new Certificate(subject, signers, List.copyOf(signatures.values()));
    }

    /** Evidence of a proposal that exceeds the limits. */
    public Evidence invalidProposal(String name, Epoch in, long view) {
        return invalidProposal(name, in, view, MAX_BLOCK_TRANSACTIONS + 1);
    }

    public Evidence invalidProposal(String name, Epoch in, long view, int transactions) {
        ValidatorIndex index = set(in).indexOf(votes(name).publicKey()).orElseThrow();
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                ID,
                in,
                new Height(9),
                new BlockId(Hash.ZERO),
                index,
                time,
                transactions,
                0,
                100,
                MerkleTree.root(List.of()),
                Hash.ZERO,
                Hash.ZERO,
                set(in).hash(),
                set(in).hash());
        Round round = new Round(in, new View(view));
        return new Evidence.InvalidHeader(
                vote(votes(name), VoteSubject.notarize(round, View.ZERO, header.id())), header);
    }

    private Vote vote(Signer signer, VoteSubject subject) {
        ValidatorIndex index =
                set(subject.round().epoch()).indexOf(signer.publicKey()).orElseThrow();
        return new Vote(subject, index, signer.sign(SigningBytes.of(ID, subject)));
    }

    // ---- transactions

    Transaction transaction(String key, Operation... operations) {
        return transaction(key(key).publicKey(), operations);
    }

    /** A unique transaction that expires a minute after the last block. */
    public Transaction transaction(PublicKey sender, Operation... operations) {
        return transaction(sender, time.plus(MINUTE), operations);
    }

    public Transaction transaction(PublicKey sender, BlockTime expiry, Operation... operations) {
        return transactionOf(
                sender, expiry, Stream.of(operations).map(Operation::encode).toList());
    }

    public Transaction transactionOf(PublicKey sender, BlockTime expiry, List<byte[]> operations) {
        return new Transaction.Draft(ID, sender, new Transaction.Salt(0, salt++), expiry, operations)
                .signed(Signature.of(new byte[64]));
    }

    /** Executes a block with one transaction, and returns its result. */
    public TransactionResult apply(PublicKey sender, Operation... operations) {
        return block(transaction(sender, operations)).get(0);
    }

    /** The same for the key that a member needs: its owner key to leave, and otherwise its operator key. */
    TransactionResult apply(String member, Operation... operations) {
        return apply(senderOf(member, operations[0]), operations);
    }

    static PublicKey senderOf(String member, Operation operation) {
        return operation.equals(StakingCalls.leave()) ? account(member) : operator(member);
    }

    /** Executes a member's transaction that must succeed, and returns the encoded result of its last operation. */
    public byte[] succeed(String member, Operation... operations) {
        return lastResult(apply(member, operations));
    }

    public static byte[] lastResult(TransactionResult result) {
        assertThat(result).isInstanceOf(TransactionResult.Ok.class);
        List<byte[]> results = ((TransactionResult.Ok) result).results();
        return results.get(results.size() - 1);
    }

    /** Executes a member's transaction that must fail, and returns the failure code. */
    String fail(String member, Operation... operations) {
        TransactionResult result = apply(member, operations);
        assertThat(result).isInstanceOf(TransactionResult.Failed.class);
        return code(result);
    }

    /** Submits evidence that must be accepted. */
    public List<Slash> submitEvidence(Evidence evidence) {
        String member = genesis.members().get(0).name();
        return Result.decode(StakingProto.Slashed.getDefaultInstance(), succeed(member, new SubmitEvidence(evidence)))
                .getSlashesList()
                .stream()
                .map(Slash::of)
                .toList();
    }

    /** {@link #OK}, the code of the failure, or "invalid block: " and the code of the rejection. */
    String send(String key, Operation... operations) {
        Outcome outcome = block(false, transaction(key, operations));
        return outcome instanceof Outcome.Invalid invalid
                ? "invalid block: " + invalid.rejection().code()
                : code(((Execution) outcome).results().get(0));
    }

    static String code(TransactionResult result) {
        return result instanceof TransactionResult.Failed failed ? failed.code() : OK;
    }

    /** Sends a request that the member's first owner key has signed, through the node of the first founder. */
    String ask(String member, Consumer<OwnerAction.Builder> action) {
        return send(carrier(), signed(request(member, action), member + " owner"));
    }

    /** Lets these members approve in turn, and returns the last tally. */
    public Tally approve(Proposal proposal, String... members) {
        Tally tally = Tally.getDefaultInstance();
        for (String member : members) {
            Operation approval = approval(member, proposal);
            TransactionResult result = ((Execution) block(false, transaction(carrier(), approval)))
                    .results()
                    .get(0);
            assertThat(code(result)).isEqualTo(OK);
            tally = Result.decode(
                            GovernanceProto.Result.getDefaultInstance(),
                            ((TransactionResult.Ok) result).results().get(0))
                    .getTally();
        }
        return tally;
    }

    /** Lets a, b and c approve a proposal, and returns {@link #OK} or the code that it failed with. */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    final String decide(Consumer<Action.Builder>... actions) {
        Proposal proposal = propose(actions);
        GovernanceProto.Status status = approve(proposal, "a", "b", "c").getStatus();
        return status == GovernanceProto.Status.EXECUTED
                ? OK
                : new Proposals(state())
                        .find(Proposals.id(proposal))
                        .orElseThrow()
                        .getFailure()
                        .getCode();
    }

    private String carrier() {
        return genesis.members().get(0).name() + " node";
    }

    // ---- blocks

    /** Adds a valid block one second after the last, and returns its results. */
    public List<TransactionResult> block(Transaction... transactions) {
        return block(false, List.of(transactions));
    }

    List<TransactionResult> block(boolean last, List<Transaction> transactions) {
        return results(add(context(time.plus(SECOND), last), transactions));
    }

    /** Adds a valid block of this time, and returns its results. */
    public List<TransactionResult> block(BlockTime at, List<Transaction> transactions) {
        return results(add(context(at), transactions));
    }

    /** Executes a block one second after the last, and adds it if it is valid. */
    Outcome block(boolean last, Transaction... transactions) {
        return add(context(time.plus(SECOND), last), List.of(transactions));
    }

    private static List<TransactionResult> results(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Execution.class);
        return ((Execution) outcome).results();
    }

    /** Adds empty blocks that one validator proposes. */
    public void blocksBy(String member, int count) {
        for (int i = 0; i < count; i++) {
            proposer = set.indexOf(votes(member).publicKey()).orElseThrow().number();
            block();
        }
    }

    /** Ends the epoch with an empty block, and returns the next set. */
    public ValidatorSet endEpoch() {
        block(true, List.of());
        return set;
    }

    /** The outcome of the next block, without adding it. */
    Outcome outcome(List<Transaction> transactions) {
        return tryBlock(time.plus(SECOND), transactions);
    }

    /** The outcome of a block of this time, without adding it. */
    public Outcome tryBlock(BlockTime at, List<Transaction> transactions) {
        return chain.execute(entries, context(at), transactions);
    }

    /** The context of the next block. */
    public BlockContext context(BlockTime at) {
        return context(at, false);
    }

    private BlockContext context(BlockTime at, boolean last) {
        return new BlockContext(
                new Height(height + 1), epoch, at, set, new ValidatorIndex(proposer % set.size()), last);
    }

    private Outcome add(BlockContext context, List<Transaction> transactions) {
        others.ifPresent(nodes -> nodes.execute(context, transactions));
        Outcome outcome = chain.execute(entries, context, transactions);
        if (!(outcome instanceof Execution execution)) {
            return outcome;
        }
        height++;
        proposer++;
        time = context.time();
        entries.apply(execution.changes());
        assertThat(entries.root()).isEqualTo(execution.stateRoot());
        if (context.lastOfEpoch()) {
            begin(epoch.next(), execution.next());
        }
        assertThat(execution.next()).isEqualTo(set);
        events.addAll(execution.events());
        history = Sha256.hash(
                history.toBytes(), TransactionResult.root(execution.results()).toBytes());
        return outcome;
    }

    /** From now on, nodes with other histories execute each block too, and must agree. */
    public void compareHistories(long seed) {
        others = Optional.of(new NodeHistories(chain, entries, seed));
    }

    /** Lets block time pass. */
    void pass(Duration duration) {
        time = time.plus(duration);
    }

    /** Sets the time of the next block. */
    public void nextAt(BlockTime at) {
        assertThat(at).isGreaterThan(time);
        time = new BlockTime(at.millis() - SECOND.toMillis());
    }

    // ---- state

    /** Changes the state without a block, where reaching it by transactions would be slow or beside the point. */
    public final void plant(Consumer<Overlay> change) {
        Overlay overlay = new Overlay(entries);
        change.accept(overlay);
        write(overlay.changes());
    }

    private void write(Map<StateKey, Optional<byte[]>> changes) {
        entries.apply(StateChanges.of(entries, changes));
    }

    public Genesis genesis() {
        return genesis;
    }

    public Chain ledger() {
        return chain;
    }

    public MerkleState state() {
        return entries;
    }

    /** A copy of the state that later blocks do not change. */
    public MerkleState copyOfState() {
        return entries.copy();
    }

    /** A copy of all entries, including derived ones. */
    public SortedMap<StateKey, byte[]> entries() {
        return new TreeMap<>(entries.entries());
    }

    public int entryCount() {
        return entries.entries().size();
    }

    public Hash root() {
        return entries.root();
    }

    /** A hash of all results and events so far, in order. */
    public Hash history() {
        return Sha256.hash(history.toBytes(), Encoding.utf8(events.toString()));
    }

    public List<Event> events() {
        return events;
    }

    /** All events so far with this name. */
    public List<Event> events(String name) {
        return events.stream().filter(event -> event.name().equals(name)).toList();
    }

    public Height height() {
        return new Height(height);
    }

    public BlockTime time() {
        return time;
    }

    public Epoch epoch() {
        return epoch;
    }

    public ValidatorSet set() {
        return set;
    }

    public ValidatorSet set(Epoch of) {
        return Optional.ofNullable(sets.get(of)).orElseThrow();
    }

    ChainQueries staking() {
        return new ChainQueries(entries);
    }

    public ValidatorAccount accountOf(String member) {
        return staking().validator(account(member)).orElseThrow();
    }

    long stake(String member) {
        return accountOf(member).stake().units();
    }

    ValidatorStatus status(String member) {
        return accountOf(member).status();
    }

    Member member(String name) {
        return new Members(entries).find(name).orElseThrow();
    }

    String note(String name) {
        return new TableReader(entries).getOrDefault(Notes.NOTES, name).getValue();
    }

    /** The validators in set order, by name and with their powers, such as {@code a:10}. */
    List<String> validators() {
        return set.validators().stream()
                .map(validator ->
                        ConsensusKeys.validator(entries, validator.key()).name() + ":" + validator.power())
                .toList();
    }

    /** The {@link #validators} in one line: {@code a:10 b:20}. */
    String members() {
        return String.join(" ", validators());
    }

    /** A copy of a staking operation whose call was changed. */
    static Operation altered(Operation operation, Consumer<StakingProto.Call.Builder> change) {
        StakingProto.Call.Builder call = ((StakingProto.Call) operation.call()).toBuilder();
        change.accept(call);
        return Operation.of(StakingCalls.MODULE, call.build());
    }

    public static ChainSnapshots layoutWithoutModules() {
        return new ChainSnapshots(genesis(true, List.of(founder("a", 10))), ModuleSource.of(List.of()));
    }
}
