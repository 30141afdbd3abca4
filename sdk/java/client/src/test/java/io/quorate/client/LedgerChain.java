package io.quorate.client;

import com.google.protobuf.ByteString;
import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.Chain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.window.Absence;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A finalized chain with the real ledger but without a network. Tests add the blocks, and all validators of the set
 * sign each of them. The first validators are Alice, Bob and Charlie, or those that the test names. They have no member
 * files, so the key {@link DevelopmentKeys#operator} of each is both its owner key and its operator key.
 */
final class LedgerChain {
    private static final SignatureScheme SCHEME = SignatureSchemes.ed25519();
    private static final Duration EPOCH = Duration.ofSeconds(20);

    final byte[] genesisFile;
    final Genesis genesis;
    private final SignatureScheme votes;
    private final Chain ledger;
    final BlockStore store = new MemoryBlockStore();
    private ValidatorSet set;

    LedgerChain() {
        this(DevelopmentKeys.ALICE, DevelopmentKeys.BOB, DevelopmentKeys.CHARLIE);
    }

    LedgerChain(DevelopmentKeys... first) {
        this(specification(SCHEME, first));
    }

    LedgerChain(Genesis specification) {
        votes = SignatureSchemes.deterministic(specification.scheme()).orElseThrow();
        genesisFile = GenesisFormat.write(specification);
        genesis = GenesisFormat.parse(genesisFile, "the test's genesis");
        ledger = Applications.modules().chain(genesis, votes, SCHEME);
        store.commit(GenesisBlock.of(genesis, ledger));
        set = genesis.validators();
    }

    /** If the scheme has several members, the validators use them in turn. */
    static Genesis specification(SignatureScheme votes, DevelopmentKeys... first) {
        VotingPower stake = new VotingPower(100);
        return new Genesis(
                        new ChainId(Sha256.hash(new byte[0])),
                        "ledger-chain",
                        true,
                        new BlockTime(1_735_689_600_000L),
                        votes.id(),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(1),
                        EPOCH,
                        new BlockLimits(1 << 20, 5_000),
                        Stream.of(first)
                                .map(keys -> new Genesis.Member(
                                        keys.id(),
                                        signer(keys, votes).publicKey(),
                                        keys.operator().publicKey(),
                                        stake))
                                .toList())
                .withModules(Applications.modules().specs());
    }

    /** A signed transaction with these operations. */
    Transaction transaction(Signer signer, Operation... operations) {
        TransactionBuilder builder =
                new TransactionBuilder(genesis.chain(), top().header().time().plus(Duration.ofMinutes(2)));
        for (Operation operation : operations) {
            builder.add(operation);
        }
        return builder.sign(signer);
    }

    /** Adds a block one second after the last. */
    List<TransactionResult> block(Transaction... transactions) {
        return block(Duration.ofSeconds(1), List.of(transactions));
    }

    /** Adds an empty block this much later. */
    void pause(Duration later) {
        block(later, List.of());
    }

    /** Adds a block that ends the epoch. */
    void endEpoch() {
        block(EPOCH, List.of());
    }

    /** Lets the founders admit members with this stake each, in one block that is the same in every run. */
    void admit(long stake, DevelopmentKeys... newcomers) {
        BlockTime expiry = top().header().time().plus(Duration.ofMinutes(2));
        OwnerAction.Builder approval = OwnerAction.newBuilder();
        approval.getApproveBuilder()
                .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                .setExpiry(expiry.millis());
        for (DevelopmentKeys keys : newcomers) {
            approval.getApproveBuilder()
                    .addActionsBuilder()
                    .getAdmitBuilder()
                    .setStake(stake)
                    .setFile(MemberFiles.create(
                            keys.id(),
                            List.of(
                                    Map.entry(Role.OWNER, keys.owner().signer()),
                                    Map.entry(Role.OPERATOR, keys.operator().signer()),
                                    Map.entry(Role.CONSENSUS, signer(keys, votes))),
                            List.of()));
        }
        block(Duration.ofSeconds(1), approvals(approval, expiry));
    }

    /** Upgrades a built-in module, in three blocks that are the same in every run. */
    void upgrade(String module, int version) {
        BlockTime expiry = top().header().time().plus(Duration.ofMinutes(2));
        OwnerAction.Builder approval = OwnerAction.newBuilder();
        approval.getApproveBuilder()
                .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                .setExpiry(expiry.millis())
                .addActionsBuilder()
                .getScheduleUpgradeBuilder()
                .setName("next")
                .setProtocolVersion(1)
                .addModulesBuilder()
                .setName(module)
                .setVersion(version);
        List<Transaction> all = approvals(approval, expiry);
        for (Genesis.Member founder : genesis.members()) {
            Signer operator = DevelopmentKeys.byName(founder.name())
                    .orElseThrow()
                    .operator()
                    .signer();
            Transaction.Draft draft = new Transaction.Draft(
                    genesis.chain(),
                    operator.publicKey(),
                    new Transaction.Salt(0, 0),
                    expiry,
                    List.of(Governance.declareReady(Proposals.id(approval.getApprove()))
                            .encode()));
            all.add(draft.signed(operator.sign(draft.signingBytes())));
        }
        block(Duration.ofSeconds(1), all);
        endEpoch();
        block();
    }

    private List<Transaction> approvals(OwnerAction.Builder approval, BlockTime expiry) {
        List<Transaction> approvals = new ArrayList<>();
        for (Genesis.Member founder : genesis.members()) {
            Signer owner = DevelopmentKeys.byName(founder.name())
                    .orElseThrow()
                    .operator()
                    .signer();
            OwnerRequest request = OwnerRequests.of(
                    genesis.chain(),
                    founder.name(),
                    member(founder.name()).getSequence() + 1,
                    expiry,
                    List.of(approval.build()));
            Transaction.Draft draft = new Transaction.Draft(
                    genesis.chain(),
                    owner.publicKey(),
                    new Transaction.Salt(0, 0),
                    expiry,
                    List.of(OwnerRequests.operation(OwnerRequests.sign(request, owner))
                            .encode()));
            approvals.add(draft.signed(owner.sign(draft.signingBytes())));
        }
        return approvals;
    }

    /** Registers an instance that may write all names of its member, whose operator key must send this. */
    Operation registration(String instance, Signer key) {
        return KeyPossession.registerInstance(
                instance,
                key,
                Members.key(member(Names.member(instance).orElseThrow()).getOwner()),
                List.of(""));
    }

    private MembersProto.Member member(String name) {
        return new Members(store.state()).require(name);
    }

    /** The request of an {@linkplain #admit admitted} member to join the validator set. */
    Operation join(DevelopmentKeys keys) {
        Signer signer = signer(keys, votes);
        byte[] statement = KeyProofs.join(genesis.chain(), keys.owner().publicKey(), signer.publicKey());
        return StakingCalls.join(signer.publicKey(), signer.sign(statement));
    }

    ValidatorSet set() {
        return set;
    }

    private List<TransactionResult> block(Duration later, List<Transaction> transactions) {
        BlockHeader parent = top().header();
        EpochStart epoch = store.head().orElseThrow().epoch();
        BlockTime time = parent.time().plus(later);
        Height height = parent.height().next();
        boolean last = !epoch.time().plus(EPOCH).isAfter(time);
        Execution execution = (Execution) ledger.execute(
                store.state(),
                new BlockContext(height, epoch.epoch(), time, set, new ValidatorIndex(0), last),
                transactions);
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                genesis.chain(),
                epoch.epoch(),
                height,
                parent.id(),
                new ValidatorIndex(0),
                time,
                transactions.size(),
                Block.operationCount(transactions),
                Block.bodySize(transactions),
                MerkleTree.root(transactions.stream().map(Transaction::bytes).toList()),
                MerkleTree.root(execution.results().stream()
                        .map(TransactionResult::toBytes)
                        .toList()),
                execution.stateRoot(),
                set.hash(),
                execution.next().hash());
        Block block = Block.of(header, transactions);
        store.commit(new Commit(
                block,
                execution.results(),
                execution.changes(),
                execution.events(),
                Optional.of(finalization(header)),
                last
                        ? Optional.of(new EpochStart(
                                epoch.epoch().next(),
                                block.id(),
                                height,
                                time,
                                execution.stateRoot(),
                                execution.next()))
                        : Optional.empty(),
                List.of()));
        set = execution.next();
        return execution.results();
    }

    private Certificate finalization(BlockHeader header) {
        VoteSubject subject = VoteSubject.finalize(
                new Round(header.epoch(), new View(header.height().number())), View.ZERO, header.id());
        Signers signers = Signers.none(set.size());
        List<Signature> signatures = new ArrayList<>();
        for (ValidatorIndex index : set.indexes()) {
            signers = signers.with(index);
            signatures.add(signer(set.get(index)).sign(SigningBytes.of(genesis.chain(), subject)));
        }
        return new Certificate(subject, signers, signatures);
    }

    private static Signer signer(DevelopmentKeys keys, SignatureScheme votes) {
        return keys.consensus(votes.members()
                        .get(List.of(DevelopmentKeys.values()).indexOf(keys)
                                % votes.members().size()))
                .signer();
    }

    Signer signer(Validator validator) {
        return signer(validator, votes).orElseThrow();
    }

    /** The validator's consensus key, if it is a development key. */
    static Optional<Signer> signer(Validator validator, SignatureScheme votes) {
        return Stream.of(DevelopmentKeys.values())
                .map(keys -> signer(keys, votes))
                .filter(signer -> signer.publicKey().equals(validator.key()))
                .findFirst();
    }

    // ---- receipts, created as in a node

    Receipt receipt(String kind, String name) {
        return receipt(kind, name, Optional.empty());
    }

    Receipt receipt(String kind, String name, Optional<Height> from) {
        try (StateSnapshot snapshot = store.snapshot()) {

            return build(snapshot.height(), new ReceiptEntries().claim(kind, name, snapshot), from);
        }
    }

    Receipt receipt(Function<StateSnapshot, Receipt.Claim> claim) {
        try (StateSnapshot snapshot = store.snapshot()) {
            return build(snapshot.height(), claim.apply(snapshot), Optional.empty());
        }
    }

    Receipt receipt(TransactionId id) {
        ReceiptBuilder.Executed executed =
                ReceiptBuilder.claim(store, store.locate(id).orElseThrow()).orElseThrow();
        return build(executed.height(), executed.claim(), Optional.empty());
    }

    Receipt receiptWithContent(Transaction transaction) {
        Receipt plain = receipt(transaction.id());
        return build(
                plain.proven().height(),
                ((Receipt.Execution) plain.claim()).withContent(transaction),
                Optional.empty());
    }

    Receipt unexecuted(TransactionId id, BlockTime expiry) {
        try (StateSnapshot snapshot = store.snapshot()) {
            ChainQueries queries = new ChainQueries(snapshot);
            StateKey key = ChainQueries.executedKey();
            return build(
                    snapshot.height(),
                    new Receipt.Unexecuted(
                            id,
                            expiry,
                            new Receipt.Entry(ReceiptEntries.EXECUTED, "", snapshot.get(key), snapshot.prove(key)),
                            ((Absence.Proven) queries.absence(id, expiry)).gaps()),
                    Optional.empty());
        }
    }

    Receipt build(Height height, Receipt.Claim claim, Optional<Height> from) {
        return ((ReceiptBuilder.Built.Ready) new ReceiptBuilder(store, genesis).build(height, claim, from)).receipt();
    }

    Block top() {
        return store.head().orElseThrow().block();
    }
}
