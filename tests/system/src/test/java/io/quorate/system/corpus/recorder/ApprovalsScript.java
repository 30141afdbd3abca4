package io.quorate.system.corpus.recorder;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static io.quorate.system.corpus.recorder.ChainRecording.ANY;
import static io.quorate.system.corpus.recorder.ChainRecording.OK;
import static io.quorate.system.corpus.recorder.ChainRecording.parse;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The module "approvals". Its policy needs two of ann, bob and cat, whose members are a, b and c. */
final class ApprovalsScript {
    private static final String POLICY = "a/releases";

    /** The generator of P-256, which serves as the key of a passkey that never signs. */
    private static final String POINT = "046b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
            + "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5";

    /** Twice the generator, for a second passkey. */
    private static final String OTHER_POINT = "047cf27b188d034f7e8a52380304b51ac3c08969e277f21b35a60b48fc47669978"
            + "07775510db8ed040293d9ac69f7430dbba7dade63ce982299e04b79d227873d1";

    private final ChainRecording chain;
    private Version version;

    private ApprovalsScript(ChainRecording chain) {
        this.chain = chain;
        version = parse(
                Version.getDefaultInstance(),
                """
                chain: %s policy: '%s' number: 1 min_groups: 2 per_group: 1 amendment_groups: 2
                groups { name: 'a' member: 'a' people { name: 'ann' keys %s } }
                groups { name: 'b' member: 'b' people { name: 'bob' keys %s keys %s } }
                groups { name: 'c' member: 'c' people { name: 'cat' keys %s } }
                requesters { member: 'a' person { name: 'ci' keys %s } }
                requesters { member: 'a' person { name: 'ann' keys %3$s } }
                """,
                chain.id().hash(),
                POLICY,
                key("ann"),
                key("bob"),
                key("bob2"),
                key("cat"),
                key("ci"));
    }

    static void record(ChainRecording chain) throws IOException {
        chain.start(chain.genesis());
        ApprovalsScript script = new ApprovalsScript(chain);
        script.publishing();
        script.requests();
        script.revocations();
        script.amendments();
        script.limits();
    }

    /** Post-quantum keys have other prices, prepayments and addresses. They are long, so this chain is short. */
    static void recordPostQuantum(ChainRecording chain) throws IOException {
        chain.useScheme("ml-dsa-65");
        chain.start(chain.genesis(false, List.of(chain.founder("a", 100), chain.founder("b", 10))));
        chain.decide(OK, "admit { file %s }", chain.file("c"));
        chain.register("a/app");
        ApprovalsScript script = new ApprovalsScript(chain);
        script.publish(OK, script.version);
        Opening attempt = script.open(OK, script.request("one", 1, "x"));
        script.vote(OK, "ann", APPROVE, 1, attempt);
        script.vote(OK, "bob", APPROVE, 1, attempt);
        StakingScript staking = new StakingScript(chain);
        chain.send(OK, "a node", staking.equivocation("b"));
        chain.send(OK, "a", staking.rotation("a", "a consensus", "next"));
        chain.endEpoch();
    }

    private void publishing() {
        open("NO_SUCH_POLICY", request("one", 1, "x"));
        chain.call("NOT_OWNER", "b", "approvals", "publish %s", version);
        publish("WRONG_CHAIN", version.toBuilder().setChain(ByteString.copyFrom(new byte[32])));
        publish("WRONG_VERSION", nextVersion());
        Version.Builder stranger = version.toBuilder();
        stranger.getGroupsBuilder(2).setMember("nobody");
        publish("NO_SUCH_MEMBER", stranger);
        Version.Builder local = version.toBuilder();
        local.getGroupsBuilder(1).getPeopleBuilder(0).setKeys(0, localPasskey(POINT));
        local.getGroupsBuilder(2).getPeopleBuilder(0).setKeys(0, localPasskey(OTHER_POINT));
        publish("SHARED_HOST", local);
        publish(OK, version);
        publish("POLICY_EXISTS", version);
    }

    private void requests() {
        open("KEY_NOT_LISTED", request("one", 1, "x").setSigner("eve"));
        open("WRONG_NUMBER", request("one", 2, "x"));
        open("INVALID_DEADLINE", request("one", 1, "x").setDeadline(chain.in(1)));
        vote("NO_SUCH_ATTEMPT", "ann", APPROVE, 1, request("one", 1, "x").build());
        Opening one = open(OK, request("one", 1, "x"));
        open(OK, request("one", 2, "x"));
        open("OTHER_ARTIFACT", request("one", 2, "y"));
        vote("KEY_NOT_LISTED", "eve", APPROVE, 1, one);
        vote("WRONG_NUMBER", "ann", APPROVE, 2, one);
        vote("INVALID_SIGNATURE", "ann", APPROVE, 1, request("one", 1, "y").build());
        vote(OK, "ann", APPROVE, 1, one);
        vote(OK, "bob", APPROVE, 1, one);
        open("OTHER_ARTIFACT", request("one", 2, "y"));
        relay("NOT_PRUNABLE", "prune %s", one.getId());
        chain.call("ATTEMPT_CLOSED", "a", "approvals", "cancel { attempt %s }", one.getId());
        vote(OK, "bob2", WITHDRAW, 2, one);
        for (int number = 1; number <= 6; number++) {
            vote(OK, "cat", number % 2 == 1 ? APPROVE : WITHDRAW, number, one);
        }
        vote("TOO_MANY_STATEMENTS", "cat", APPROVE, 7, one);
        vote(OK, "cat", REJECT, 7, one);
        vote("TOO_MANY_STATEMENTS", "cat", WITHDRAW, 8, one);

        Opening own = open(OK, request("own", 1, "x").setSigner("ann"));
        vote("OWN_REQUEST", "ann", APPROVE, 1, own);
        vote(OK, "bob", APPROVE, 1, own);
        vote(OK, "bob", REJECT, 1, own);
        relay("NOT_OWNER", "cancel { attempt %s }", own.getId());
        relay(
                OK,
                "cancel { attempt %s signature %s }",
                own.getId(),
                sign("ann", PolicyStatements.cancellation(chain.id(), own)));
        vote("ATTEMPT_CLOSED", "cat", APPROVE, 1, own);
        Opening late = open(OK, request("own", 2, "y"));
        Opening.Builder expiring = request("expiring", 1, "x");
        expiring.getRequestBuilder().setValidUntil(chain.in(4_000));
        vote(OK, "ann", APPROVE, 1, open(OK, expiring));
        vote(OK, "bob", APPROVE, 1, expiring.build());
        chain.pass(5_000);
        vote(OK, "bob", WITHDRAW, 2, expiring.build());
        open(OK, request("expiring", 2, "x"));
        vote("ATTEMPT_CLOSED", "cat", APPROVE, 1, late);
        chain.call(OK, "a", "approvals", "cancel { attempt %s }", late.getId());
        relay("NOT_PRUNABLE", "prune %s", own.getId());
        chain.pass(Duration.ofDays(30).toSeconds());
        relay(OK, "prune %s", own.getId());
    }

    private void revocations() {
        Opening attempt = open(OK, request("two", 1, "x"));
        vote(OK, "bob", APPROVE, 1, attempt);
        lift("NOT_REVOKED", "b owner", "b", "bob", 1);
        revoke("KEY_NOT_LISTED", "c", "bob", false);
        revoke(OK, "b", "bob", false);
        revoke("ALREADY_REVOKED", "b", "bob", false);
        vote("SIGNER_REVOKED", "bob", APPROVE, 2, attempt);
        vote(OK, "ann", APPROVE, 1, attempt);
        vote(OK, "bob", WITHDRAW, 2, attempt);
        revoke(OK, "b", "bob", true);
        vote(OK, "cat", APPROVE, 1, attempt);
        lift("NOT_OWNER", "b", "b", "bob", 2);
        lift(OK, "b owner", "b", "bob", 2);
        Opening stolen = open(OK, request("three", 1, "x"));
        revoke(OK, "a", "ci", true);
        open("SIGNER_REVOKED", request("four", 1, "x"));
        vote(ANY, "ann", APPROVE, 1, stolen);
        lift(OK, "a owner", "a", "ci", 3);
        revoke(OK, "b", "bob2", false);
    }

    private void amendments() {
        Opening overtaken = open(OK, request("overtaken", 1, "x"));
        Version.Builder next = nextVersion();
        next.getGroupsBuilder(2).addPeopleBuilder().setName("dan").addKeys(key("dan"));
        Opening.Builder draft = request("add-dan", 1, "x").setSigner("ann").setNextVersion(next);
        draft.getIdBuilder().getNameBuilder().setAmendment(true);
        Opening amendment = open(OK, draft);
        Stream.of("dan", "bob", "cat").forEach(key -> vote(OK, key, APPROVE, 1, amendment));
        vote("ATTEMPT_CLOSED", "bob", WITHDRAW, 2, amendment);
        vote("ATTEMPT_CLOSED", "bob", APPROVE, 1, overtaken);
        open("WRONG_VERSION", request("four", 1, "x"));
        version = next.build();
        Opening.Builder renewal = request("two", 2, "x");
        renewal.getRequestBuilder().setRenewal(true);
        vote(OK, "dan", APPROVE, 1, open(OK, renewal));
    }

    private void limits() {
        chain.configure("approvals", "max_waiting: 2");
        open(OK, request("five", 1, "x"));
        open("TOO_MANY_WAITING", request("six", 1, "x"));
        chain.configure("approvals", "max_bytes: 1000");
        open("STATE_QUOTA_EXCEEDED", request("six", 1, "x"));
    }

    private Version.Builder nextVersion() {
        return version.toBuilder().setNumber(version.getNumber() + 1).setPrevious(PolicyVersion.hash(version));
    }

    private void publish(String expected, MessageOrBuilder first) {
        chain.call(expected, "a", "approvals", "publish %s", first);
    }

    private Opening.Builder request(String name, int number, String content) {
        return parse(
                Opening.getDefaultInstance(),
                """
                id { name { policy: '%s' name: '%s' } number: %d } version: %s signer: 'ci' deadline: %d
                description: 'A release' request { subjects { name: 'app.bin' sha256: %s } }
                """,
                POLICY,
                name,
                number,
                PolicyVersion.hash(version),
                chain.in(3_600),
                Sha256.hash(content.getBytes(UTF_8)))
                .toBuilder();
    }

    private Opening open(String expected, Opening.Builder draft) {
        Opening opening = draft.build();
        relay(
                expected,
                "open { opening %s signature %s }",
                opening,
                sign(opening.getSigner(), PolicyStatements.opening(chain.id(), opening)));
        return opening;
    }

    private void vote(String expected, String key, ApprovalsProto.Choice choice, int number, Opening attempt) {
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner(key.replace("2", ""))
                .setNumber(number)
                .setChoice(choice)
                .build();
        relay(
                expected,
                "%s { attempt %s vote %s signature %s }",
                choice == APPROVE ? "approve" : "oppose",
                attempt.getId(),
                vote,
                sign(key, PolicyStatements.vote(chain.id(), attempt, vote)));
    }

    private void revoke(String expected, String member, String key, boolean stolen) {
        chain.call(
                expected, member, "approvals", "revoke { policy: '%s' key %s stolen: %s }", POLICY, key(key), stolen);
    }

    private void lift(String expected, String signer, String member, String key, long revocation) {
        StatementText statement =
                PolicyStatements.lift(chain.id(), POLICY, member, PolicyKeys.decode(key(key)), revocation);
        relay(
                expected,
                "lift { policy: '%s' member: '%s' key %s signature %s }",
                POLICY,
                member,
                key(key),
                sign(signer, statement));
    }

    private void relay(String expected, String call, Object... arguments) {
        chain.call(expected, "b", "approvals", call, arguments);
    }

    private Message sign(String key, StatementText statement) {
        return VoteSignature.sign(chain.key(key), statement).toProto();
    }

    private ApprovalsProto.Key key(String name) {
        return PolicyKeys.encode(VoterKey.of(chain.key(name).publicKey()));
    }

    private static ApprovalsProto.Key localPasskey(String point) {
        ByteBuffer blob = ByteBuffer.allocate(256);
        Stream.of(
                        "sk-ecdsa-sha2-nistp256@openssh.com".getBytes(UTF_8),
                        "nistp256".getBytes(UTF_8),
                        HexFormat.of().parseHex(point),
                        "localhost".getBytes(UTF_8))
                .forEach(field -> blob.putInt(field.length).put(field));
        return ApprovalsProto.Key.newBuilder()
                .setSsh(ByteString.copyFrom(blob.flip()))
                .build();
    }
}
