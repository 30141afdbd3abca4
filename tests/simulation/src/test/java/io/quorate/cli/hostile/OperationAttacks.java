package io.quorate.cli.hostile;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.NewKey;
import io.quorate.chain.proto.GovernanceProto.NewOwner;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.cli.hostile.Attack.Delivery;
import io.quorate.cli.hostile.Attack.Source;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The attacks on the operations of the built-in modules, which arrive as transactions from a peer. A transaction counts
 * as valid here if nodes admit it. It may fail when it executes, and is stored all the same.
 */
final class OperationAttacks {
    /** Room in a transaction for its key, its signature and a last operation. */
    private static final int RESERVED_BYTES = 512;

    private static final int ELECTORS = 1_000;
    private static final int MAX_REVEALS = 16;
    private static final int MAX_VALUE_BYTES = 32 * 1024;
    private static final int MAX_OWNER_CHANGES = 100_000;
    private static final ByteString NONCE = ByteString.copyFrom(new byte[Commitment.NONCE_BYTES]);

    /** An operation that only the last check of its transaction refuses. */
    private static final Operation UNKNOWN_MODULE = Operation.of("unknown", Empty.getDefaultInstance());

    private final Attacker attacker;
    private final String member;
    private final Signer operator;
    private final Forgeries forgeries;
    private KeyEntry owner;

    OperationAttacks(Attacker attacker) {
        this.attacker = attacker;
        this.member = attacker.keys().name();
        this.operator = attacker.keys().operator().signer();
        this.owner = attacker.keys().owner();
        this.forgeries = new Forgeries(attacker);
    }

    void addTo(Attacks attacks) {
        addValues(attacks);
        addDecisions(attacks);
        addApprovals(attacks);
        addLogs(attacks);
        addInstances(attacks);
        addOwnerActions(attacks);
        addProposalActions(attacks);
        addStaking(attacks);
    }

    /**
     * Adds the attacks with transactions that hold any number of operations.
     *
     * @param group creates a few operations that belong together
     */
    private void add(Attacks.Kind kind, Signer sender, Supplier<List<Operation>> group) {
        add(kind, sender, group, () -> fill(group));
    }

    private void add(
            Attacks.Kind kind, Signer sender, Supplier<List<Operation>> group, Supplier<List<Operation>> most) {
        Source full = from -> frames(attacker.sign(sender, most.get()));
        Source refused = from -> frames(attacker.sign(sender, withUnknownModule(most.get())));
        kind.repeated(from -> Frames.concat(refused.next(from), full.next(from)))
                .refused(refused)
                .by(Delivery.CHAIN)
                .valid(full)
                .relayed(from -> frames(attacker.sign(sender, group.get())));
    }

    /** Adds the attacks with an operation that must be alone in its transaction. */
    private void addAlone(Attacks.Kind kind, Supplier<Operation> valid, Supplier<Operation> refused) {
        Source source = from -> frames(attacker.sign(operator, List.of(valid.get())));
        kind.repeated(source)
                .by(Delivery.CHAIN)
                .valid(source)
                .refused(from -> frames(attacker.sign(operator, List.of(refused.get()))));
    }

    /** As many groups of operations as fit into a transaction. */
    private static List<Operation> fill(Supplier<List<Operation>> groups) {
        List<Operation> all = new ArrayList<>();
        int bytes = RESERVED_BYTES;
        while (true) {
            List<Operation> group = groups.get();
            bytes += group.stream().mapToInt(each -> each.encode().length + 4).sum();
            if (bytes > Transaction.MAX_BYTES || all.size() + group.size() >= Transaction.MAX_OPERATIONS) {
                return all;
            }
            all.addAll(group);
        }
    }

    private static List<Operation> withUnknownModule(List<Operation> operations) {
        return Stream.concat(operations.stream(), Stream.of(UNKNOWN_MODULE)).toList();
    }

    private static byte[] frames(Transaction... transactions) {
        return Frames.of(new Message.TransactionsMessage(List.of(transactions)));
    }

    private String newName() {
        return member + "/" + attacker.nextNumber();
    }

    // ---- kv

    private void addValues(Attacks attacks) {
        ByteString value = ByteString.copyFromUtf8("value");
        add(attacks.on("kv.Call.put"), operator, () -> List.of(kv(put(newName(), value))));
        add(
                attacks.on("kv.Put.if_absent"),
                operator,
                () -> List.of(kv(put(newName(), value).setIfAbsent(true))));
        add(attacks.on("kv.Put.if_value"), operator, () -> {
            KvProto.Put.Builder put = put(newName(), value);
            return List.of(kv(put), kv(put.setIfValue(value)));
        });
        add(attacks.on("kv.Call.delete"), operator, () -> {
            String key = newName();
            return List.of(kv(put(key, value)), KvCalls.delete(key));
        });
    }

    /** Transactions of 64 KB that fail, because they write into another member's namespace, and so touch no quota. */
    Attack putsIntoTheNamespaceOf(String victim) {
        Source source = from -> {
            // Random bytes, which the store cannot compress.
            byte[] value = new byte[MAX_VALUE_BYTES - RESERVED_BYTES];
            Random random = new Random(attacker.nextNumber());
            return frames(attacker.sign(operator, fill(() -> {
                random.nextBytes(value);
                return List.of(kv(put(victim + "/key", ByteString.copyFrom(value))));
            })));
        };
        return new Attack("kv.Call.put", Attack.Manner.VALID, Delivery.CHAIN, source);
    }

    private static KvProto.Put.Builder put(String key, ByteString value) {
        return KvProto.Put.newBuilder().setKey(key).setValue(value);
    }

    private static Operation kv(KvProto.Put.Builder put) {
        return Operation.of("kv", KvProto.Call.newBuilder().setPut(put).build());
    }

    // ---- quorum

    private void addDecisions(Attacks attacks) {
        Signer instance = attacker.instanceKey();
        add(
                attacks.on("quorum.Call.open"),
                operator,
                () -> List.of(open(
                        newName(),
                        open -> open.setTotalInstances(1)
                                .getBallotBuilder()
                                .setDeadline(System.currentTimeMillis() + 2_000))));
        add(
                attacks.on("quorum.Open.total_instances"),
                operator,
                () -> List.of(open(newName(), open -> open.setTotalInstances(ELECTORS))));
        add(attacks.on("quorum.Open.listed"), operator, () -> List.of(openListed()));
        add(attacks.on("quorum.Open.grouped"), operator, () -> List.of(openGrouped()));
        add(attacks.on("quorum.Call.vote"), instance, () -> List.of(vote(newName())));
        add(attacks.on("quorum.Call.commit"), instance, () -> openAndCommit(newName()));
        add(
                attacks.on("quorum.Call.reveal"),
                instance,
                () -> List.of(reveal(preparedTopics().get(0))),
                () -> preparedTopics().stream().map(this::reveal).toList());
        add(attacks.on("quorum.Call.prune"), instance, () -> {
            String topic = newName();
            return List.of(vote(topic), quorum(call -> call.getPruneBuilder().setDecision(topic)));
        });
    }

    /** One transaction of 64 KB with well-formed openings of decisions and a last operation for an unknown module. */
    Attack repeatedOpenings() {
        Source source = from -> frames(attacker.sign(operator, withUnknownModule(fill(() -> List.of(openListed())))));
        return new Attack("quorum.Open.listed", Attack.Manner.REPEATED, Delivery.CONNECTION, source);
    }

    /** The shortest ids make the most work for their bytes. */
    private Operation openListed() {
        return open(
                newName(),
                open -> IntStream.range(0, ELECTORS)
                        .forEach(id ->
                                open.getListedBuilder().addIds("m/" + Integer.toString(id, Character.MAX_RADIX))));
    }

    private Operation openGrouped() {
        return open(newName(), open -> {
            open.setQuorum(QuorumProto.QuorumKind.GROUPS);
            open.getGroupedBuilder()
                    .setRequired(Electorate.Grouped.MAX_INSTANCES / 2 + 1)
                    .setPerGroup(1);
            IntStream.range(0, Electorate.Grouped.MAX_INSTANCES)
                    .forEach(id -> open.getGroupedBuilder().addGroupsBuilder().addIds("m/" + Integer.toString(id)));
        });
    }

    private Operation vote(String topic) {
        return quorum(call -> call.getVoteBuilder()
                .setInstanceId(attacker.instance())
                .setDecision(topic)
                .setValue("yes")
                .setTotalInstances(1));
    }

    /**
     * Nodes admit a reveal only for a decision that is final, so this transaction must precede the attacks on reveals.
     */
    Transaction decisionsToRevealOn() {
        return attacker.sign(
                attacker.instanceKey(),
                preparedTopics().stream()
                        .map(topic -> open(topic, open -> open.setTotalInstances(1)))
                        .toList());
    }

    private List<String> preparedTopics() {
        return IntStream.range(0, MAX_REVEALS)
                .mapToObj(number -> member + "/ballot-" + attacker.startedAt() + "-" + number)
                .toList();
    }

    /** Opens a secret ballot of one elector, and commits to a vote. */
    private List<Operation> openAndCommit(String topic) {
        Hash commitment = Commitment.of(
                attacker.genesis().chain(), topic, attacker.instance(), "yes", Bytes.of(NONCE.toByteArray()));
        long deadline = inAnHour().millis();
        return List.of(
                open(topic, open -> {
                    open.getListedBuilder().addIds(attacker.instance());
                    open.getBallotBuilder().setCommitDeadline(deadline).setDeadline(deadline + 60_000);
                }),
                quorum(call -> call.getCommitBuilder()
                        .setInstanceId(attacker.instance())
                        .setDecision(topic)
                        .setCommitment(Proposals.bytes(commitment))));
    }

    private Operation reveal(String topic) {
        return quorum(call -> call.getRevealBuilder()
                .setInstanceId(attacker.instance())
                .setDecision(topic)
                .setValue("yes")
                .setNonce(NONCE));
    }

    private static Operation open(String topic, Consumer<QuorumProto.Open.Builder> rules) {
        return quorum(call -> rules.accept(call.getOpenBuilder().setDecision(topic)));
    }

    private static Operation quorum(Consumer<QuorumProto.Call.Builder> content) {
        QuorumProto.Call.Builder call = QuorumProto.Call.newBuilder();
        content.accept(call);
        return Operation.of("quorum", call.build());
    }

    // ---- approvals

    /**
     * The checks of signatures are the costly part, and the chain makes them for a transaction that fails at its end,
     * too.
     */
    private void addApprovals(Attacks attacks) {
        addPublished(attacks.on("approvals.Call.publish"), policy -> List.of());
        addOpened(attacks.on("approvals.Call.open"), (policy, request) -> List.of());
        addOpened(
                attacks.on("approvals.Call.approve"),
                (policy, request) -> List.of(policy.vote(request, 1, Choice.APPROVE)));
        addOpened(
                attacks.on("approvals.Call.oppose"),
                (policy, request) -> List.of(policy.vote(request, 1, Choice.REJECT)));
        addOpened(attacks.on("approvals.Call.cancel"), (policy, request) -> List.of(policy.cancel(request)));
        addOpened(attacks.on("approvals.Call.prune"), (policy, request) -> List.of(policy.prune(request)));
        addPublished(attacks.on("approvals.Call.revoke"), policy -> List.of(policy.reportStolen()));
        addPublished(
                attacks.on("approvals.Call.lift"),
                policy -> List.of(policy.reportStolen(), policy.lift(owner.signer())));
        addPublished(
                attacks.on("approvals.Opening.request"),
                policy -> List.of(policy.open(withMostSubjects(request(policy)))));
        addPublished(attacks.on("approvals.Opening.next_version"), policy -> {
            Opening amendment = policy.amendment("next", inAnHour());
            return List.of(policy.open(amendment), policy.vote(amendment, 1, Choice.APPROVE));
        });
        add(attacks.on("approvals.Key.ssh"), operator, () -> List.of(publishMostKeys(32)));
        add(attacks.on("approvals.Key.post_quantum"), operator, () -> List.of(publishMostKeys(64)));
        addOpened(
                attacks.on("approvals.VoteSignature.ssh"),
                (policy, request) -> Collections.nCopies(2, policy.vote(request, 1, Choice.APPROVE)));
        VoteSignature longest = new VoteSignature.PostQuantum(
                PublicKey.of(new byte[PublicKey.MAX_BYTES]), Signature.of(new byte[Signature.MAX_BYTES]));
        addPublished(
                attacks.on("approvals.VoteSignature.post_quantum"),
                policy -> List.of(SoloPolicy.open(request(policy), longest.toProto())));
        addFailingPrepaid(
                attacks.on("approvals.Call.oppose"), policy -> policy.vote(request(policy), 1, Choice.REJECT));
        addFailingPrepaid(attacks.on("approvals.Call.cancel"), policy -> policy.cancel(request(policy)));
        addFailingPrepaid(attacks.on("approvals.Call.revoke"), SoloPolicy::reportStolen);
    }

    /** Adds the attacks that publish a new policy, and then make these calls. */
    private void addPublished(Attacks.Kind kind, Function<SoloPolicy, List<Operation>> calls) {
        add(kind, operator, () -> {
            SoloPolicy policy = newPolicy();
            return Stream.concat(Stream.of(policy.publish()), calls.apply(policy).stream())
                    .toList();
        });
    }

    /** Adds the attacks that open a request under a new policy, and then make these calls. */
    private void addOpened(Attacks.Kind kind, BiFunction<SoloPolicy, Opening, List<Operation>> calls) {
        addPublished(kind, policy -> {
            Opening request = request(policy);
            return Stream.concat(Stream.of(policy.open(request)), calls.apply(policy, request).stream())
                    .toList();
        });
    }

    /** A prepaid call that is alone in its transaction has privileges, which one that fails must not get. */
    private void addFailingPrepaid(Attacks.Kind kind, Function<SoloPolicy, Operation> call) {
        kind.by(Delivery.CHAIN).relayed(from -> frames(attacker.sign(operator, List.of(call.apply(newPolicy())))));
    }

    private SoloPolicy newPolicy() {
        return new SoloPolicy(attacker.genesis().chain(), newName(), attacker.instanceKey());
    }

    private Opening request(SoloPolicy policy) {
        return policy.request("release", inAnHour());
    }

    private static Opening withMostSubjects(Opening opening) {
        Opening.Builder most = opening.toBuilder();
        // The names ascend, and follow that of the first subject.
        for (int number = 1; number < Openings.MAX_SUBJECTS; number++) {
            most.getRequestBuilder()
                    .addSubjectsBuilder()
                    .setName("x" + (1_000 + number))
                    .setSha256(opening.getVersion());
        }
        return most.build();
    }

    /** @param keyBytes 32 makes SSH keys, and a greater length post-quantum ones */
    private Operation publishMostKeys(int keyBytes) {
        Version.Builder version = newPolicy().version();
        Random random = new Random(attacker.nextNumber());
        byte[] key = new byte[keyBytes];
        for (int number = 1; number < PolicyVersion.MAX_PEOPLE; number++) {
            Person.Builder person =
                    version.getGroupsBuilder(0).addPeopleBuilder().setName("p" + number);
            while (person.getKeysCount() < PolicyVersion.MAX_KEYS) {
                random.nextBytes(key);
                person.addKeys(PolicyKeys.encode(VoterKey.of(PublicKey.of(key))));
            }
        }
        return SoloPolicy.publish(version);
    }

    // ---- log

    private void addLogs(Attacks attacks) {
        // The first append to a log, with an id, changes the most entries for its bytes.
        add(attacks.on("log.v3.Call.append"), operator, () -> List.of(append(newName(), "id", 0)));
        // The longest entry is read again for each of the short calls that conflict with it.
        attacks.on("log.v3.Call.append").by(Delivery.CHAIN).valid(from -> {
            String log = newName();
            return frames(
                    attacker.sign(operator, List.of(append(log, "id", LogCalls.MAX_DATA_BYTES))),
                    attacker.sign(operator, fill(() -> List.of(append(log, "id", 0)))));
        });
        add(attacks.on("log.v3.Call.trim"), operator, () -> {
            String log = newName();
            return List.of(append(log, "a", 0), append(log, "b", 0), LogCalls.trim(log, Long.MAX_VALUE));
        });
        // Each of these logs gives the upkeep of a later block an entry to delete, and an id to keep.
        add(attacks.on("log.v3.Call.share"), operator, () -> {
            String log = newName();
            return List.of(LogCalls.share(log, List.of(), Duration.ofMillis(1), true), append(log, "id", 0));
        });
        // Each empty entry is hashed, and goes into two indexes.
        add(attacks.on("log.v3.Call.batch"), operator, () -> {
            LogV3Proto.Batch.Builder batch = LogV3Proto.Batch.newBuilder().setLog(newName());
            for (int number = 0; number < 256; number++) {
                batch.addEntriesBuilder()
                        .setId(Integer.toString(number))
                        .setEntryKey(ByteString.copyFromUtf8(Integer.toString(number)));
            }
            return List.of(BatchCalls.batch(batch.build()));
        });
        add(
                attacks.on("log.v3.Call.open_producer"),
                operator,
                () -> List.of(BatchCalls.openProducer(newName(), "p", ByteString.copyFrom(new byte[16]))));
        addPrivateLogs(attacks);
        // The chain has no attested log, so these fail. The first kind takes the member's lane, and must still be paid.
        add(
                attacks.on("log.v3.Call.attest"),
                operator,
                () -> List.of(LogCalls.attest("@shared", 1, Hash.ZERO, 0, true)));
        add(
                attacks.on("log.v3.Call.attest_again"),
                operator,
                () -> List.of(LogCalls.attest("@shared", 1, Hash.ZERO, 0, false)));
    }

    /** The chain checks only the lengths of keys and wraps. */
    private void addPrivateLogs(Attacks attacks) {
        add(
                attacks.on("log.v3.Call.publish_key"),
                operator,
                () -> List.of(PrivacyCalls.publishKey(newReaderKey(), true)));
        add(
                attacks.on("log.v3.Call.request_keys"),
                operator,
                () -> List.of(PrivacyCalls.requestKeys(Collections.nCopies(PrivacyCalls.MAX_READERS, member))));
        add(attacks.on("log.v3.Call.share_private"), operator, () -> privateLog(0));
        // Each further key makes the row of the generation's wraps longer.
        add(attacks.on("log.v3.Call.grant"), operator, () -> privateLog(8));
    }

    private List<Operation> privateLog(int grants) {
        String log = LogNames.twin(newName());
        List<Operation> calls = new ArrayList<>();
        for (int number = 0; number <= grants; number++) {
            ByteString key = newReaderKey();
            LogV3Proto.Wrap wrap = LogV3Proto.Wrap.newBuilder()
                    .setGeneration(1)
                    .setReader(LogV3Proto.Reader.newBuilder().setMember(member).setKeyHash(PrivacyTables.hashOf(key)))
                    .setSealed(ByteString.copyFrom(new byte[1_168]))
                    .build();
            calls.add(PrivacyCalls.publishKey(key, true));
            calls.add(
                    number > 0
                            ? PrivacyCalls.grant(log, List.of(wrap))
                            : PrivacyCalls.share(LogV3Proto.SharePrivate.newBuilder()
                                    .setTerms(LogCalls.terms(log, List.of(), Duration.ofMillis(1), true))
                                    .setGeneration(1)
                                    .setCheck(ByteString.copyFrom(new byte[Hash.SIZE]))
                                    .addWraps(wrap)
                                    .build()));
        }
        return calls;
    }

    private ByteString newReaderKey() {
        return ByteString.copyFrom(
                ByteBuffer.allocate(1_216).putLong(attacker.nextNumber()).array());
    }

    private static Operation append(String log, String id, int bytes) {
        return LogCalls.append(log, Bytes.of(new byte[bytes]), Optional.of(id), Optional.empty());
    }

    // ---- members

    private void addInstances(Attacks attacks) {
        add(attacks.on("members.Call.register_instance"), operator, () -> List.of(register(newName())));
        add(attacks.on("members.Call.revoke_instance"), operator, () -> {
            String name = newName();
            return List.of(register(name), revoke(name));
        });
        // A revocation that is alone in its transaction has privileges, which one that fails must not get.
        attacks.on("members.Call.revoke_instance")
                .by(Delivery.CHAIN)
                .relayed(from -> frames(attacker.sign(operator, List.of(revoke(newName())))));
    }

    private Operation register(String instance) {
        return KeyPossession.registerInstance(
                instance, attacker.nextKey(), attacker.view().member().owner(), List.of());
    }

    private static Operation revoke(String instance) {
        MembersProto.Call.Builder call = MembersProto.Call.newBuilder();
        call.getRevokeInstanceBuilder().setName(instance);
        return Operation.of(Members.MODULE, call.build());
    }

    // ---- governance

    private void addOwnerActions(Attacks attacks) {
        Supplier<Operation> ready = () -> Governance.declareReady(attacker.nextHash());
        addAlone(attacks.on("governance.Call.declare_ready"), ready, () -> UNKNOWN_MODULE);
        addRequests(attacks.on("governance.Call.owner_request"), () -> repeat(this::setAddresses));
        addRequests(attacks.on("governance.OwnerAction.set_addresses"), () -> List.of(setAddresses()));
        // Each key is revoked by the next action, so that the member never reaches its limit of keys.
        addRequests(attacks.on("governance.OwnerAction.add_key"), () -> addAndRevoke(OwnerRequests.MAX_ACTIONS / 2));
        addRequests(attacks.on("governance.OwnerAction.revoke_key"), () -> addAndRevoke(1));
        addRequests(
                attacks.on("governance.OwnerAction.withdraw"),
                () -> repeat(() -> ownerAction(
                        action -> action.getWithdrawBuilder().setProposal(Proposals.bytes(attacker.nextHash())))));
        addRequests(attacks.on("governance.OwnerAction.replace_owner"), () -> {
            NewOwner next = newOwner(successor(currentOwner()).signer());
            return List.of(ownerAction(action -> action.setReplaceOwner(next)));
        });
        // These two would cost a validator its seat. A failing last action undoes them after all their work is done.
        addRequests(
                attacks.on("governance.OwnerAction.replace_consensus_key"),
                () -> undone(action -> action.setReplaceConsensusKey(newKey(attacker.nextKey(), Role.CONSENSUS))));
        addRequests(attacks.on("governance.OwnerAction.leave"), () -> undone(OwnerAction.Builder::getLeaveBuilder));
    }

    private void addProposalActions(Attacks attacks) {
        addRequests(attacks.on("governance.OwnerAction.approve"), () -> approval(this::setLongSettings));
        addApprovals(
                attacks.on("governance.Action.admit"),
                action -> action.getAdmitBuilder()
                        .setFile(MemberFiles.create(
                                "member" + attacker.nextNumber(),
                                List.of(
                                        Map.entry(Role.OWNER, attacker.nextKey()),
                                        Map.entry(Role.NODE, attacker.nextKey())),
                                List.of())));
        addApprovals(
                attacks.on("governance.Action.expel"),
                action -> action.getExpelBuilder()
                        .setMember(attacker.genesis().members().get(0).name()));
        addApprovals(
                attacks.on("governance.Action.set_stake"),
                action -> action.getSetStakeBuilder().setMember(member).setStake(Integer.MAX_VALUE));
        addApprovals(
                attacks.on("governance.Action.replace_owner"),
                action -> action.getReplaceOwnerBuilder().setMember(member).setOwner(newOwner(attacker.nextKey())));
        addApprovals(attacks.on("governance.Action.set_parameters"), this::setLongSettings);
        addApprovals(
                attacks.on("governance.Action.schedule_upgrade"),
                action -> action.getScheduleUpgradeBuilder()
                        .setName("upgrade")
                        .setTime(inAnHour().millis())
                        .setProtocolVersion(2));
        addApprovals(
                attacks.on("governance.Action.cancel_upgrade"),
                action -> action.getCancelUpgradeBuilder().setName("upgrade"));
    }

    private void addApprovals(Attacks.Kind kind, Consumer<Action.Builder> action) {
        addRequests(kind, () -> approval(action));
    }

    /** The refused requests are signed by a key that is not the owner's, which is the last check of a request. */
    private void addRequests(Attacks.Kind kind, Supplier<List<OwnerAction>> actions) {
        addAlone(kind, () -> request(currentOwner().signer(), actions.get()), () -> request(operator, actions.get()));
    }

    private Operation request(Signer signer, List<OwnerAction> actions) {
        long sequence = attacker.view().member().nextSequence();
        return OwnerRequests.operation(OwnerRequests.sign(
                OwnerRequests.of(attacker.genesis().chain(), member, sequence, inAnHour(), actions), signer));
    }

    /** The transaction with which the owner adds a node key. */
    Transaction addNodeKey(Signer key) {
        OwnerAction add = ownerAction(
                action -> action.getAddKeyBuilder().setRole(Role.NODE).setKey(newKey(key, Role.NODE)));
        return attacker.sign(operator, List.of(request(currentOwner().signer(), List.of(add))));
    }

    /** Follows the replacements of the owner key that earlier attacks have made. */
    private synchronized KeyEntry currentOwner() {
        PublicKey address = attacker.view().member().owner();
        owner = Stream.iterate(owner, OperationAttacks::successor)
                .limit(MAX_OWNER_CHANGES)
                .filter(key -> key.publicKey().address().equals(address))
                .findFirst()
                .orElse(owner);
        return owner;
    }

    private static KeyEntry successor(KeyEntry owner) {
        return KeyEntry.of(KeyPurpose.OWNER, SignatureSchemes.ed25519(), Attacker.derivedSeed(owner, "next owner"));
    }

    private NewOwner newOwner(Signer key) {
        return NewOwner.newBuilder()
                .setKey(OwnerRequests.newKey(key, member, key.publicKey(), Role.OWNER))
                .build();
    }

    private NewKey newKey(Signer key, Role role) {
        return OwnerRequests.newKey(key, member, attacker.view().member().owner(), role);
    }

    private List<OwnerAction> addAndRevoke(int keys) {
        List<OwnerAction> actions = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
            NewKey key = newKey(attacker.nextKey(), Role.NODE);
            actions.add(ownerAction(
                    action -> action.getAddKeyBuilder().setRole(Role.NODE).setKey(key)));
            actions.add(ownerAction(action -> action.getRevokeKeyBuilder().setAddress(key.getKey())));
        }
        return actions;
    }

    /** Every node dials these addresses, which are reserved for documentation (RFC 5737). */
    private OwnerAction setAddresses() {
        return ownerAction(action -> IntStream.rangeClosed(1, MemberFiles.MAX_ADDRESSES)
                .forEach(host -> action.getSetAddressesBuilder()
                        .addAddresses("/ip4/192.0.2." + host + "/tcp/" + (1 + attacker.nextNumber() % 65_535))));
    }

    private List<OwnerAction> undone(Consumer<OwnerAction.Builder> first) {
        ByteString unknownKey = Members.bytes(attacker.nextKey().publicKey());
        return List.of(
                ownerAction(first),
                ownerAction(action -> action.getRevokeKeyBuilder().setAddress(unknownKey)));
    }

    /** The approval of a new proposal with as many actions as one may have. */
    private List<OwnerAction> approval(Consumer<Action.Builder> content) {
        return List.of(ownerAction(action -> {
            GovernanceProto.Proposal.Builder proposal = action.getApproveBuilder()
                    .setSalt(ByteString.copyFrom(attacker.nextHash().toBytes(), 0, Proposals.SALT_BYTES))
                    .setExpiry(inAnHour().millis());
            IntStream.range(0, Proposals.MAX_ACTIONS).forEach(number -> content.accept(proposal.addActionsBuilder()));
        }));
    }

    private void setLongSettings(Action.Builder action) {
        action.getSetParametersBuilder()
                .addSettingsBuilder()
                .setModule("kv")
                .setSettings(ByteString.copyFrom(new byte[Proposals.MAX_BYTES / Proposals.MAX_ACTIONS - 32]));
    }

    private static List<OwnerAction> repeat(Supplier<OwnerAction> action) {
        return Stream.generate(action).limit(OwnerRequests.MAX_ACTIONS).toList();
    }

    private static OwnerAction ownerAction(Consumer<OwnerAction.Builder> content) {
        OwnerAction.Builder action = OwnerAction.newBuilder();
        content.accept(action);
        return action.build();
    }

    private static BlockTime inAnHour() {
        return new BlockTime(System.currentTimeMillis()).plus(Duration.ofHours(1));
    }

    // ---- staking and slashing

    private void addStaking(Attacks attacks) {
        add(attacks.on("staking.Call.join"), operator, () -> List.of(join()));
        add(attacks.on("staking.Call.leave"), operator, () -> List.of(StakingCalls.leave()));
        add(attacks.on("staking.Call.unjail"), operator, () -> List.of(StakingCalls.unjail()));
        // The second rotation fails, and undoes the first, which would cost a validator its seat.
        add(attacks.on("staking.Call.rotate_key"), operator, () -> List.of(rotation(), rotation()));
        Supplier<Evidence> evidence =
                () -> forgeries.conflictingVotes(attacker.view().round(0));
        addAlone(
                attacks.on("staking.SubmitEvidence"),
                () -> new SubmitEvidence(evidence.get()),
                () -> new SubmitEvidence(Forgeries.withForgedSecondVote(evidence.get())));
    }

    private Operation join() {
        Signer key = attacker.nextKey();
        byte[] statement = KeyProofs.join(
                attacker.genesis().chain(), attacker.view().member().account(), key.publicKey());
        return StakingCalls.join(key.publicKey(), key.sign(statement));
    }

    private Operation rotation() {
        Signer old = attacker.keys().consensus().signer();
        Signer next = attacker.nextKey();
        byte[] statement = KeyProofs.rotation(
                attacker.genesis().chain(), attacker.view().member().account(), old.publicKey(), next.publicKey());
        return StakingCalls.rotateKey(next.publicKey(), old.sign(statement), next.sign(statement));
    }
}
