package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.chain.Chain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingOperation.Join;
import io.quorate.chain.staking.StakingOperation.RotateKey;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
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
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VotingPower;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A chain for tests of validator changes and penalties. The first set consists of {@code a}, {@code b}, ... Every other
 * name is an account, which may have stake from genesis. Blocks are one second apart.
 */
final class StakingChain {
    static final SignatureScheme SCHEME = SignatureSchemes.ed25519();
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {2}));
    private static final int MAX_BLOCK_TRANSACTIONS = 10_000;
    /** Cached, because creating a signer is slow. */
    private static final Map<String, Signer> SIGNERS = new ConcurrentHashMap<>();

    final Genesis genesis;
    private Chain ledger;
    private MemoryState entries = new MemoryState();
    private final TreeMap<Epoch, ValidatorSet> sets = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private Epoch epoch = new Epoch(1);
    private long height;
    private BlockTime time = new BlockTime(1_700_000_000_000L);
    private long salt;
    private int proposer;
    private Optional<NodeHistories> others = Optional.empty();
    private Hash root = Hash.ZERO;
    private Hash history = Hash.ZERO;

    private StakingChain(Staking staking, List<Genesis.Member> members) {
        genesis = new Genesis(
                        CHAIN,
                        "staking",
                        true,
                        time,
                        SCHEME.id(),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        Duration.ofMinutes(1),
                        new BlockLimits(1 << 20, MAX_BLOCK_TRANSACTIONS),
                        members)
                .withStaking(staking)
                .withModules(Ledger.SPECS);
        ledger = Ledger.chain(genesis, SCHEME, SCHEME);
        Execution execution = ledger.genesis(genesis);
        store(execution);
        sets.put(epoch, execution.next());
        assertThat(execution.next()).isEqualTo(genesis.validators());
    }

    /** A chain with the validators {@code a}, {@code b}, ... and these stakes. */
    static StakingChain of(long... stakes) {
        return of(Staking.DEFAULT, stakes);
    }

    static StakingChain of(Staking staking, long... stakes) {
        List<Genesis.Member> members = new ArrayList<>();
        for (int i = 0; i < stakes.length; i++) {
            String name = name(i);
            members.add(new Genesis.Member(name, votes(name).publicKey(), account(name), new VotingPower(stakes[i])));
        }
        return new StakingChain(staking, members);
    }

    /** The name of a validator of the first set. */
    static String name(int index) {
        return index < 26 ? String.valueOf((char) ('a' + index)) : "v" + index;
    }

    /** The default rules, with stake for accounts outside the set. */
    static Staking allotting(long stake, String... names) {
        return new Staking(
                500,
                100,
                true,
                true,
                Arrays.stream(names)
                        .map(name -> new Staking.Allotment(account(name), new VotingPower(stake)))
                        .toList());
    }

    static Signer votes(String name) {
        return signer(name + " votes");
    }

    static PublicKey account(String name) {
        return signer(name + " account").publicKey();
    }

    private static Signer signer(String seed) {
        return SIGNERS.computeIfAbsent(
                seed,
                text -> SCHEME.signer(
                        Sha256.hash(text.getBytes(StandardCharsets.UTF_8)).toBytes()));
    }

    // ---- operations

    static Join join(String name) {
        return join(name, votes(name));
    }

    static Join join(String name, Signer key) {
        Signature proof = key.sign(KeyProofs.join(CHAIN, account(name), key.publicKey()));
        return new Join(name, key.publicKey(), proof);
    }

    static RotateKey rotation(String name, Signer old, Signer next) {
        byte[] statement = KeyProofs.rotation(CHAIN, account(name), old.publicKey(), next.publicKey());
        return new RotateKey(next.publicKey(), old.sign(statement), next.sign(statement));
    }

    /** A proposal that expires in a week. Each call gives another. */
    GovernanceProto.Proposal propose(GovernanceProto.Action... actions) {
        return GovernanceProto.Proposal.newBuilder()
                .addAllActions(List.of(actions))
                .setSalt(ByteString.copyFrom(ByteBuffer.allocate(Proposals.SALT_BYTES)
                        .putLong(salt++)
                        .array()))
                .setExpiry(time.plus(Proposals.DEFAULT_LIFETIME).millis())
                .build();
    }

    static GovernanceProto.Action setStake(String name, long stake) {
        GovernanceProto.Action.Builder action = GovernanceProto.Action.newBuilder();
        action.getSetStakeBuilder().setMember(name).setStake(stake);
        return action.build();
    }

    /** The next request of a member of the first set, whose account key is its owner key. */
    Operation approval(String name, GovernanceProto.Proposal proposal) {
        long sequence = new Members(state())
                        .find(name)
                        .map(MembersProto.Member::getSequence)
                        .orElse(0L)
                + 1;
        return approval(name, proposal, sequence);
    }

    Operation approval(String name, GovernanceProto.Proposal proposal, long sequence) {
        List<GovernanceProto.OwnerAction> approve = List.of(
                GovernanceProto.OwnerAction.newBuilder().setApprove(proposal).build());
        return OwnerRequests.operation(OwnerRequests.sign(
                OwnerRequests.of(CHAIN, name, sequence, time.plus(Duration.ofDays(1)), approve),
                signer(name + " account")));
    }

    /** Lets these members approve a proposal in turn, and returns the last tally. */
    GovernanceProto.Tally approve(GovernanceProto.Proposal proposal, String... names) {
        GovernanceProto.Tally tally = GovernanceProto.Tally.getDefaultInstance();
        for (String name : names) {
            tally = ((GovernanceProto.Result)
                            succeed(name, approval(name, proposal)).message())
                    .getTally();
        }
        return tally;
    }

    /** Evidence of two finalize votes by a validator in one view. */
    Evidence equivocation(String name, Epoch in, long view) {
        return equivocation(votes(name), in, view);
    }

    Evidence equivocation(Signer signer, Epoch in, long view) {
        List<Vote> votes = new ArrayList<>();
        for (byte block = 1; block <= 2; block++) {
            BlockId id = new BlockId(Sha256.hash(new byte[] {block}));
            votes.add(vote(signer, Subject.finalize(new Round(in, new View(view)), View.ZERO, id)));
        }
        return Evidence.of(votes.get(0), votes.get(1)).orElseThrow();
    }

    /** Evidence of two finalizations of one view, both signed by the same validators. */
    Evidence collusion(Epoch in, long view, String... names) {
        List<Certificate> certificates = new ArrayList<>();
        for (byte block = 1; block <= 2; block++) {
            BlockId id = new BlockId(Sha256.hash(new byte[] {block}));
            certificates.add(certificate(Subject.finalize(new Round(in, new View(view)), View.ZERO, id), names));
        }
        return Evidence.of(certificates.get(0), certificates.get(1)).orElseThrow();
    }

    private Certificate certificate(Subject subject, String... names) {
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
    Evidence invalidProposal(String name, Epoch in, long view) {
        return invalidProposal(name, in, view, MAX_BLOCK_TRANSACTIONS + 1);
    }

    Evidence invalidProposal(String name, Epoch in, long view, int transactions) {
        ValidatorIndex index = set(in).indexOf(votes(name).publicKey()).orElseThrow();
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                CHAIN,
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
        return new Evidence.InvalidHeader(vote(votes(name), Subject.notarize(round, View.ZERO, header.id())), header);
    }

    private Vote vote(Signer signer, Subject subject) {
        ValidatorIndex index =
                set(subject.round().epoch()).indexOf(signer.publicKey()).orElseThrow();
        return new Vote(subject, index, signer.sign(SigningBytes.of(CHAIN, subject)));
    }

    // ---- blocks

    /** Executes a block with one transaction and returns its result. */
    TransactionResult apply(String name, Operation... operations) {
        return block(false, List.of(transaction(account(name), operations))).get(0);
    }

    /** Executes a transaction that must succeed and returns the result of its last operation. */
    Result succeed(String name, Operation... operations) {
        TransactionResult result = apply(name, operations);
        assertThat(result).as("%s", result).isInstanceOf(TransactionResult.Ok.class);
        List<byte[]> results = ((TransactionResult.Ok) result).results();
        return Ledger.result(results.get(results.size() - 1));
    }

    /** Executes a transaction that must fail and returns the failure code. */
    String fail(String name, Operation... operations) {
        TransactionResult result = apply(name, operations);
        assertThat(result).isInstanceOf(TransactionResult.Failed.class);
        return ((TransactionResult.Failed) result).code();
    }

    void accuse(Evidence evidence) {
        succeed("whoever", new SubmitEvidence(evidence));
    }

    /** Executes empty blocks proposed by one validator. */
    void blocksBy(String name, int count) {
        for (int i = 0; i < count; i++) {
            proposer = set().indexOf(votes(name).publicKey()).orElseThrow().number();
            block(false, List.of());
        }
    }

    /** Ends the epoch with an empty block and returns the next set. */
    ValidatorSet endEpoch() {
        block(true, List.of());
        return set();
    }

    List<TransactionResult> block(boolean last, List<Transaction> transactions) {
        return block(last, time.plus(Duration.ofSeconds(1)), transactions);
    }

    /** The outcome of a block, without adding it to the chain. */
    Outcome outcome(List<Transaction> transactions) {
        return outcome(false, time.plus(Duration.ofSeconds(1)), transactions);
    }

    private Outcome outcome(boolean last, BlockTime at, List<Transaction> transactions) {
        BlockContext context = new BlockContext(
                new Height(height + 1), epoch, at, set(), new ValidatorIndex(proposer % set().size()), last);
        others.ifPresent(nodes -> nodes.execute(context, transactions));
        return ledger.execute(state(), context, transactions);
    }

    /** From now on, nodes with other histories execute each block too, and must agree. */
    void compareHistories(long seed) {
        others = Optional.of(new NodeHistories(ledger, entries, seed));
    }

    List<TransactionResult> block(boolean last, BlockTime at, List<Transaction> transactions) {
        Execution execution = (Execution) outcome(last, at, transactions);
        height++;
        time = at;
        proposer++;
        store(execution);
        events.addAll(execution.events());
        if (last) {
            epoch = epoch.next();
            sets.put(epoch, execution.next());
        } else {
            assertThat(execution.next()).isEqualTo(set());
        }
        root = execution.stateRoot();
        assertThat(state().root()).isEqualTo(root);
        for (TransactionResult result : execution.results()) {
            history = Sha256.hash(history.toBytes(), result.toBytes());
        }
        for (Event event : execution.events()) {
            history = Sha256.hash(history.toBytes(), event.toString().getBytes(StandardCharsets.UTF_8));
        }
        return execution.results();
    }

    /** Lets block time pass. */
    void pass(Duration duration) {
        time = time.plus(duration);
    }

    Transaction transaction(PublicKey sender, Operation... operations) {
        return new Transaction.Draft(
                        CHAIN,
                        sender,
                        new Transaction.Salt(1, salt++),
                        time.plus(Duration.ofMinutes(1)),
                        Arrays.stream(operations).map(Operation::encode).toList())
                .signed(Signature.of(new byte[64]));
    }

    /** Goes on as a restarted chain with the first validators of genesis. */
    void restartWithFirst(int count) {
        SortedMap<StateKey, byte[]> restarted = entries();
        ledger = RestartStateTest.restart(genesis, genesis.members().subList(0, count), restarted, 7);
        entries = MemoryState.of(restarted);
        epoch = new Epoch(1);
        sets.put(epoch, ValidatorSet.of(genesis.validators().validators().subList(0, count)));
    }

    private void store(Execution execution) {
        entries.apply(execution.changes());
    }

    // ---- state

    MerkleState state() {
        return entries;
    }

    /** The state root after the last block. */
    Hash root() {
        return root;
    }

    /** A hash of all results and events so far, in order. */
    Hash history() {
        return history;
    }

    int entryCount() {
        return entries.entries().size();
    }

    Chain ledger() {
        return ledger;
    }

    ChainQueries queries() {
        return new ChainQueries(state());
    }

    BlockTime time() {
        return time;
    }

    Epoch epoch() {
        return epoch;
    }

    ValidatorSet set() {
        return set(epoch);
    }

    ValidatorSet set(Epoch of) {
        return Optional.ofNullable(sets.get(of)).orElseThrow();
    }

    ValidatorAccount accountOf(String name) {
        return queries().validator(account(name)).orElseThrow();
    }

    long stake(String name) {
        return accountOf(name).stake().units();
    }

    ValidatorStatus status(String name) {
        return accountOf(name).status();
    }

    /** The members of the current set by name, in set order, with their powers: {@code a:10 b:20}. */
    String members() {
        return set().validators().stream()
                .map(validator -> queries()
                                .validatorOf(validator.key())
                                .map(ValidatorAccount::name)
                                .orElseThrow() + ":" + validator.power())
                .collect(Collectors.joining(" "));
    }

    /** All events so far with this name. */
    List<Event> events(String name) {
        return events.stream().filter(event -> event.name().equals(name)).toList();
    }

    SortedMap<StateKey, byte[]> entries() {
        return new TreeMap<>(entries.entries());
    }
}
