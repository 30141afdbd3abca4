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
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.snapshot.DerivedEntries;
import io.quorate.chain.snapshot.RestartState;
import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingOperation;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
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
import io.quorate.protocol.types.Access;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VotingPower;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A chain of members with 10 stake each, one block for each transaction. Keys are named: member {@code a} begins with
 * "a owner", "a operator", "a node" and "a consensus". It runs version 1 of {@link Notes}.
 */
final class MemberChain {
    static final SignatureScheme SCHEME = SignatureSchemes.ed25519();
    static final ChainId ID = new ChainId(Sha256.hash(new byte[] {7}));
    static final String OK = "ok";
    private static final Map<String, Signer> KEYS = new ConcurrentHashMap<>();

    Genesis genesis;
    final List<Event> events = new ArrayList<>();
    Chain chain;
    ValidatorSet set;
    Epoch epoch = new Epoch(1);
    BlockTime time = new BlockTime(1_700_000_000_000L);
    private MemoryState entries = new MemoryState();
    private long height;
    private long salt;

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

    MemberChain(Access access, String... names) {
        genesis = new Genesis(
                        ID,
                        "members",
                        true,
                        time,
                        SCHEME.id(),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        Duration.ofMinutes(1),
                        new BlockLimits(1 << 20, 1_000),
                        Stream.of(names).map(MemberChain::founder).toList())
                .withAccess(access)
                .withModules(List.of(new Notes(1).schema().spec(Int64Value.of(0))));
        install();
        set = genesis.validators();
        store(chain.genesis(genesis));
    }

    /** A closed chain of a, b, c and d, of which three are a quorum. */
    MemberChain() {
        this(Access.MEMBERS, "a", "b", "c", "d");
    }

    /** Restarts the node with these further modules. */
    void install(Notes... more) {
        chain = new Chain(
                genesis,
                Stream.concat(Stream.of(new Notes(1)), Stream.of(more)).toList(),
                SCHEME,
                SCHEME,
                ModuleErrors.IGNORE);
    }

    /** Goes on as a restarted chain with these validators. It keeps the id that requests are signed for. */
    void restart(Genesis.Member... validators) {
        genesis = genesis.restarted(
                ID,
                time,
                List.of(validators),
                genesis.parameters(),
                new Genesis.Restart(ID, new Height(1), new BlockId(Hash.ZERO), Hash.ZERO));
        List<StateEntry> old = stateEntries();
        entries = new MemoryState();
        store(StateChanges.of(entries, RestartState.inherit(state(), old).entries()));
        store(StateChanges.of(
                entries, RestartState.seatValidators(state(), genesis).entries()));
        new DerivedEntries(state(), this::store).add(stateEntries());
        install();
        set = genesis.validators();
        epoch = new Epoch(1);
    }

    private List<StateEntry> stateEntries() {
        return new TreeMap<>(entries.entries())
                .entrySet().stream()
                        .map(entry -> new StateEntry(entry.getKey(), entry.getValue()))
                        .toList();
    }

    static Signer key(String name) {
        return KEYS.computeIfAbsent(
                name, seed -> SCHEME.signer(Sha256.hash(Encoding.utf8(seed)).toBytes()));
    }

    static ByteString address(String key) {
        return Members.bytes(key(key).publicKey());
    }

    static MemberFile file(String name) {
        return MemberFiles.create(
                name,
                Stream.of(Role.OWNER, Role.OPERATOR, Role.NODE, Role.CONSENSUS)
                        .map(role -> Map.entry(role, key(name + " " + Members.label(role))))
                        .toList(),
                List.of());
    }

    private static Genesis.Member founder(String name) {
        return new Genesis.Member(
                name,
                key(name + " consensus").publicKey(),
                key(name + " owner").publicKey(),
                new VotingPower(10),
                Optional.of(file(name).toByteString()));
    }

    // ---- operations

    static Operation write(String name) {
        return Operation.of("notes", StringValue.of(name));
    }

    static Operation join(String member) {
        Signer consensus = key(member + " consensus");
        return new StakingOperation.Join(
                "a",
                consensus.publicKey(),
                consensus.sign(KeyProofs.join(ID, key(member + " owner").publicKey(), consensus.publicKey())));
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
    final Proposal propose(Consumer<Action.Builder>... actions) {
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

    // ---- blocks

    Transaction transaction(String key, Operation... operations) {
        return new Transaction.Draft(
                        ID,
                        key(key).publicKey(),
                        new Transaction.Salt(0, salt++),
                        time.plus(Duration.ofMinutes(1)),
                        Stream.of(operations).map(Operation::encode).toList())
                .signed(Signature.of(new byte[64]));
    }

    /** {@link #OK}, the code of the failure, or "invalid block: " and the code of the refusal. */
    String send(String key, Operation... operations) {
        Outcome outcome = block(false, transaction(key, operations));
        return outcome instanceof Outcome.Invalid invalid
                ? "invalid block: " + invalid.rejection().code()
                : code(((Execution) outcome).results().get(0));
    }

    static String code(TransactionResult result) {
        return result instanceof TransactionResult.Failed failed ? failed.code() : OK;
    }

    /** Sends a request that the member's first owner key has signed, through the node of a. */
    String ask(String member, Consumer<OwnerAction.Builder> action) {
        return send("a node", signed(request(member, action), member + " owner"));
    }

    /** Lets these members approve in turn, and returns the last tally. */
    Tally approve(Proposal proposal, String... members) {
        Tally tally = Tally.getDefaultInstance();
        for (String member : members) {
            Operation approval = signed(request(member, action -> action.setApprove(proposal)), member + " owner");
            TransactionResult result = ((Execution) block(false, transaction("a node", approval)))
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

    void endEpoch() {
        set = ((Execution) block(true)).next();
        epoch = epoch.next();
    }

    Outcome block(boolean last, Transaction... transactions) {
        time = time.plus(Duration.ofSeconds(1));
        Outcome outcome = chain.execute(
                state(),
                new BlockContext(
                        new Height(++height), epoch, time, set, new ValidatorIndex((int) (height % set.size())), last),
                List.of(transactions));
        if (outcome instanceof Execution execution) {
            store(execution);
        }
        return outcome;
    }

    private void store(Execution execution) {
        events.addAll(execution.events());
        store(execution.changes());
    }

    private void store(StateChanges changes) {
        entries.apply(changes);
    }

    // ---- state

    MerkleState state() {
        return entries;
    }

    Member member(String name) {
        return new Members(state()).find(name).orElseThrow();
    }

    String note(String name) {
        return new TableReader(state()).getOrDefault(Notes.NOTES, name).getValue();
    }

    /** The validators by name, with their powers. */
    List<String> validators() {
        return set.validators().stream()
                .map(validator ->
                        ConsensusKeys.validator(state(), validator.key()).name() + ":" + validator.power())
                .toList();
    }

    /** Evidence that a member proposed a block of so many transactions. The set must not have changed since. */
    Operation accusation(String member, Epoch in, ValidatorSet of, int transactions) {
        Signer signer = key(member + " consensus");
        ValidatorIndex index = of.indexOf(signer.publicKey()).orElseThrow();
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
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                of.hash(),
                of.hash());
        Subject subject = Subject.notarize(new Round(in, new View(transactions)), View.ZERO, header.id());
        return new SubmitEvidence(new Evidence.InvalidHeader(
                new Vote(subject, index, signer.sign(SigningBytes.of(ID, subject))), header));
    }
}
