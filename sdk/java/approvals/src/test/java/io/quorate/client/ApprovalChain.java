package io.quorate.client;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.approvals.Subjects;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A chain with one published policy, on which every call must succeed. A key has the name of its holder, and a further
 * key has a digit after that name. A passkey has @ and its host after it.
 */
final class ApprovalChain {
    static final String POLICY = "alice/releases";
    static final String RELEASE = "release-7";
    static final Subject APP = subject("app.tar.gz", "version 1.4.0");
    static final Subject NOTES = subject("docs/NOTES.txt", "notes");

    final VectorChain vectors;
    final Version first;
    private final VectorFiles out;
    private final Function<String, Signer> keys;

    /** Any two of ann, ben and cat, each in a group of its own. The requesters are the pipeline ci, and ann. */
    ApprovalChain(VectorFiles out) {
        this(out, version -> {});
    }

    ApprovalChain(VectorFiles out, Consumer<Version.Builder> change) {
        this(out, VectorChain.basic(out), VectorChain::signer, change);
    }

    ApprovalChain(
            VectorFiles out, VectorChain vectors, Function<String, Signer> keys, Consumer<Version.Builder> change) {
        this.out = out;
        this.vectors = vectors;
        this.keys = keys;
        Version.Builder version = Version.newBuilder()
                .setChain(bytes(id().hash()))
                .setPolicy(POLICY)
                .setNumber(1)
                .setMinGroups(2)
                .setPerGroup(1)
                .setAmendmentGroups(2);
        version.addGroupsBuilder().setName("build").setMember("alice").addPeople(person("ann", "ann", "ann2"));
        version.addGroupsBuilder().setName("audit").setMember("bob").addPeople(person("ben", "ben"));
        version.addGroupsBuilder().setName("legal").setMember("bob").addPeople(person("cat", "cat"));
        version.addRequestersBuilder().setMember("alice").setPerson(person("ci", "ci"));
        version.addRequestersBuilder().setMember("alice").setPerson(person("ann", "ann"));
        change.accept(version);
        first = version.build();
        send(ALICE, Call.newBuilder().setPublish(first));
    }

    static Subject subject(String name, String content) {
        return Subjects.of(name, Sha256.hash(content.getBytes(UTF_8)));
    }

    static ByteString bytes(Hash hash) {
        return ByteString.copyFrom(hash.toBytes());
    }

    static Hash pin(Version version) {
        return Hash.of(PolicyVersion.hash(version).toByteArray());
    }

    /** The first statement of a key's holder. */
    static ApprovalsProto.Vote.Builder voteOf(String key, Choice choice) {
        return ApprovalsProto.Vote.newBuilder()
                .setSigner(key.replaceAll("\\d$|@.*", ""))
                .setNumber(1)
                .setChoice(choice);
    }

    ChainId id() {
        return vectors.ledger.genesis.chain();
    }

    long now() {
        return vectors.in(Duration.ZERO).millis();
    }

    VoterKey key(String name) {
        return passkey(name)
                .map(SoftwarePasskey::key)
                .orElseGet(() -> VoterKey.of(keys.apply(name).publicKey()));
    }

    private static Optional<SoftwarePasskey> passkey(String key) {
        String[] parts = key.split("@", 2);
        return parts.length == 2 ? Optional.of(new SoftwarePasskey(parts[0], parts[1])) : Optional.empty();
    }

    Person person(String name, String... keys) {
        return Person.newBuilder()
                .setName(name)
                .addAllKeys(
                        Stream.of(keys).map(this::key).map(PolicyKeys::encode).toList())
                .build();
    }

    VoteSignature sign(String key, StatementText statement) {
        return passkey(key)
                .map(passkey -> passkey.sign(statement))
                .orElseGet(() -> VoteSignature.sign(keys.apply(key), statement));
    }

    private PolicyState policy() {
        return new PolicyState(new TableReader(vectors.ledger.store.state()), POLICY);
    }

    Version current() {
        return policy().current().message();
    }

    /** The next attempt of {@link #RELEASE}, for {@link #APP} and {@link #NOTES}, with a deadline in an hour. */
    Opening.Builder request() {
        Opening.Builder opening = nextAttempt(policy().nameOf(RELEASE, false)).setDescription("Release 1.4.0");
        opening.getRequestBuilder().addSubjects(APP).addSubjects(NOTES);
        return opening;
    }

    Opening.Builder amendment(Consumer<Version.Builder> change) {
        Version.Builder next =
                current().toBuilder().setNumber(current().getNumber() + 1).setPrevious(PolicyVersion.hash(current()));
        change.accept(next);
        return nextAttempt(policy().nameOf("version-" + next.getNumber(), true)).setNextVersion(next);
    }

    /** The amendment that gives cat's place to dan. */
    Opening.Builder replacement() {
        return amendment(next -> next.getGroupsBuilder(2).setPeople(0, person("dan", "dan")));
    }

    private Opening.Builder nextAttempt(Name name) {
        return Opening.newBuilder()
                .setId(AttemptId.newBuilder()
                        .setName(name)
                        .setNumber(policy().stateOf(name).getLastAttempt() + 1))
                .setVersion(PolicyVersion.hash(current()))
                .setSigner("ci")
                .setDeadline(vectors.in(Duration.ofHours(1)).millis());
    }

    /** Opens an attempt, and has these keys approve it. */
    Opening open(Opening.Builder draft, String... approving) {
        Opening opening = draft.build();
        relay(opening.getSigner(), StatementCalls.open(opening));
        vote(opening, APPROVE, approving);
        return opening;
    }

    void vote(Opening opening, Choice choice, String... voters) {
        for (String key : voters) {
            Attempt attempt = Attempt.find(policy().tables(), opening.getId()).orElseThrow();
            ApprovalsProto.Vote.Builder vote = voteOf(key, choice)
                    .setNumber(attempt.nextNumber(key(key)))
                    .setComment(choice == REJECT ? "Zo\u00eb's build has another digest" : "");
            relay(key, StatementCalls.vote(opening.getId(), vote.build()));
        }
    }

    void revoke(DevelopmentKeys member, String key, boolean stolen) {
        Call.Builder call = Call.newBuilder();
        call.getRevokeBuilder()
                .setPolicy(POLICY)
                .setKey(PolicyKeys.encode(key(key)))
                .setStolen(stolen);
        send(member, call);
    }

    void relay(String key, Call.Builder call) {
        VoteSignature signature = sign(key, StatementCalls.statement(id(), policy().tables(), call.build()));
        send(BOB, StatementCalls.signed(call.build(), signature).toBuilder());
    }

    void send(DevelopmentKeys member, Call.Builder call) {
        vectors.send(member.operator().signer(), ApprovalsModule.operation(call.build()));
    }

    Receipt receipt(Version pinned) {
        return vectors.ledger.receipt(state -> AboutPolicy.claim(state, pin(pinned), Optional.of(RELEASE), false));
    }

    /**
     * A case that asks now, with the first version as the pin, whether {@link #APP} is approved as {@link #RELEASE}.
     */
    ApprovalCase ask(String title) {
        return ask(title, first);
    }

    ApprovalCase ask(String title, Version pinned) {
        return ask(title, receipt(pinned)).policy(pin(pinned));
    }

    ApprovalCase ask(String title, Receipt receipt) {
        return new ApprovalCase(out.add("approvals", title)
                        .put("genesis", vectors.name)
                        .put("receipt", out.abbreviated(StoredForms.encode(receipt))))
                .policy(pin(first))
                .with("request", RELEASE)
                .subjects(APP)
                .with("nowMillis", now());
    }
}
