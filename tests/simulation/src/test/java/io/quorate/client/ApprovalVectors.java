package io.quorate.client;

import static io.quorate.client.ApprovalChain.APP;
import static io.quorate.client.ApprovalChain.NOTES;
import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static io.quorate.modules.proto.ApprovalsProto.Status.APPROVED;
import static io.quorate.modules.proto.ApprovalsProto.Status.WAITING;

import com.google.protobuf.ByteString;
import io.quorate.apps.approvals.client.ApprovalResult.Cause;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Key;
import io.quorate.modules.proto.ApprovalsProto.Lapse;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;

/** Receipts of requests as a node builds them, with the questions that a caller can ask. */
final class ApprovalVectors {
    private final VectorFiles out;

    ApprovalVectors(VectorFiles out) {
        this.out = out;
    }

    void generate() {
        votes();
        questions();
        rejections();
        validity();
        cancellations();
        ownRequests();
        largeGroup();
        revocations();
        laterAttempts();
        amendments();
        postQuantum();
        passkeys();
    }

    private void passkeys() {
        ApprovalChain chain = new ApprovalChain(
                out,
                version -> version.getGroupsBuilder(1)
                        .setPeople(
                                0,
                                Person.newBuilder()
                                        .setName("ben")
                                        .addKeys(PolicyKeys.encode(
                                                new SoftwarePasskey("ben", "node.example.org").key()))));
        String passkey = "ben@node.example.org";
        chain.open(chain.replacement(), "ann", passkey);
        Opening release = chain.open(chain.request(), "ann", passkey);
        chain.ask("a passkey has approved the request and its version").is(1, APPROVED);
        chain.vote(release, WITHDRAW, passkey);
        chain.ask("withdrawn with a passkey").is(1, WAITING, "ben", "dan");
    }

    private void votes() {
        ApprovalChain chain = new ApprovalChain(out);
        chain.ask("never requested").is(Cause.NOT_REQUESTED);
        Opening release = chain.open(chain.request());
        chain.ask("no vote yet").is(1, WAITING, "ann", "ben", "cat");
        chain.vote(release, APPROVE, "ann");
        chain.ask("one of two approvals").is(1, WAITING, "ben", "cat");
        chain.ask("just before the deadline")
                .with("nowMillis", release.getDeadline() - 1)
                .is(1, WAITING, "ben", "cat");
        chain.ask("at the deadline").with("nowMillis", release.getDeadline()).is(1, Lapse.DEADLINE_PASSED);
        chain.vote(release, REJECT, "cat");
        chain.vote(release, APPROVE, "ben");
        chain.ask("two for and one against").is(1, APPROVED);
        chain.ask("approved, after the deadline")
                .with("nowMillis", release.getDeadline())
                .is(1, APPROVED);
        chain.vote(release, WITHDRAW, "ann2");
        chain.ask("withdrawn with the person's other key").is(1, WAITING, "ann", "cat");
        chain.vote(release, APPROVE, "ann");
        chain.ask("approved again after a withdrawal").is(1, APPROVED);
        chain.relay(
                "ann2",
                StatementCalls.vote(
                        release.getId(),
                        ApprovalChain.voteOf("ann", WITHDRAW).setNumber(3).build()));
        chain.ask("a withdrawal with the number of the approval").is(1, WAITING, "ann", "cat");
    }

    private void questions() {
        ApprovalChain chain = new ApprovalChain(out);
        Opening release = chain.open(chain.request(), "ann", "ben");
        Receipt receipt = chain.receipt(chain.first);
        chain.ask("all subjects").subjects(NOTES, APP).is(1, APPROVED);
        chain.ask("no subject").subjects().is(Cause.OTHER_SUBJECTS);
        chain.ask("another digest")
                .subjects(ApprovalChain.subject(APP.getName(), "a back door"))
                .is(Cause.OTHER_SUBJECTS);
        chain.ask("the digest of another subject")
                .subjects(NOTES.toBuilder().setName(APP.getName()).build())
                .is(Cause.OTHER_SUBJECTS);
        chain.ask("one subject too many")
                .subjects(APP, ApprovalChain.subject("extra", ""))
                .is(Cause.OTHER_SUBJECTS);
        chain.ask("the receipt of another name").with("request", "release-8").is(Cause.INVALID);
        chain.ask("the receipt of another pin").policy(Hash.ZERO).is(Cause.INVALID);
        chain.ask("an unknown pin", chain.first.toBuilder().setMinGroups(1).build())
                .is(Cause.UNKNOWN_PIN);
        chain.ask("the receipt of a single entry", chain.vectors.ledger.receipt("key", "alice/a"))
                .is(Cause.INVALID);
        chain.ask("a damaged receipt", receipt.sealed(Hash.ZERO)).is(Check.SEAL);
        chain.ask("with the trusted block")
                .with("pin", TrustedBlock.of(receipt.proven()).toString())
                .is(1, APPROVED);
        chain.ask("without the trusted block")
                .with("pin", "1:" + Hash.ZERO.toHex())
                .is(Check.CHECKPOINT);
        aged(chain, "exactly as old as allowed", 600_000).is(1, APPROVED);
        aged(chain, "too old", 600_001).is(Cause.AGE);
        aged(chain, "a minute ahead", -60_000).is(1, APPROVED);
        aged(chain, "more than a minute ahead", -60_001).is(Cause.AGE);
        aged(chain, "too old, and of other subjects", 600_001).subjects().is(Cause.AGE);
        aged(chain, "too old, and of another name", 600_001)
                .with("request", "release-8")
                .is(Cause.INVALID);

        ApprovalChain plain = new ApprovalChain(out);
        plain.open(
                release.toBuilder().setRequest(release.getRequest().toBuilder().clearSubjects()), "ann", "ben");
        plain.ask("a request without subjects").subjects().is(1, APPROVED);
        plain.ask("a subject for a request that has none").is(Cause.OTHER_SUBJECTS);
    }

    private static ApprovalCase aged(ApprovalChain chain, String title, long millis) {
        return chain.ask(title).with("nowMillis", chain.now() + millis).with("maxAgeMillis", 600_000);
    }

    private void rejections() {
        ApprovalChain chain = new ApprovalChain(out);
        Opening release = chain.open(chain.request(), "ann");
        chain.vote(release, REJECT, "ben", "cat");
        chain.ask("rejected").is(1, Status.REJECTED, "ben", "cat");
        chain.ask("rejected, after the deadline")
                .with("nowMillis", release.getDeadline())
                .is(1, Status.REJECTED);
        for (int round = 0; round < Attempt.MAX_APPROVALS; round++) {
            chain.vote(release, APPROVE, "ben");
            chain.vote(release, WITHDRAW, "ben");
        }
        chain.ask("a key has used up its statements").is(1, Status.REJECTED, "cat");
    }

    private void validity() {
        ApprovalChain chain = new ApprovalChain(out);
        Opening.Builder draft = chain.request();
        long end = draft.getDeadline() + 1_000;
        draft.getRequestBuilder().setValidUntil(end);
        Opening release = chain.open(draft, "ann", "ben");
        chain.ask("just before the validity ends").with("nowMillis", end - 1).is(1, APPROVED);
        chain.ask("when the validity ends").with("nowMillis", end).is(1, Status.EXPIRED);
        chain.ask("an audit of a time within the validity")
                .with("nowMillis", end)
                .with("atMillis", end - 1)
                .is(1, APPROVED);
        chain.ask("an audit of a time after the validity").with("atMillis", end).is(1, Status.EXPIRED);
        long before = chain.now();
        chain.vote(release, WITHDRAW, "ben");
        chain.ask("an audit of a time before a withdrawal")
                .with("nowMillis", end)
                .with("atMillis", before)
                .is(1, Lapse.DEADLINE_PASSED);
    }

    private void cancellations() {
        ApprovalChain chain = new ApprovalChain(out);
        Call.Builder cancel = Call.newBuilder();
        cancel.getCancelBuilder().setAttempt(chain.open(chain.request(), "ann").getId());
        chain.relay("ci", cancel);
        chain.ask("cancelled by its opener").is(1, Status.CANCELLED);
        cancel.getCancelBuilder().setAttempt(chain.open(chain.request()).getId());
        chain.send(ALICE, cancel);
        chain.ask("cancelled by an operator").is(2, Status.CANCELLED);
        chain.open(chain.request(), "ben", "cat");
        chain.ask("approved at the third attempt").is(3, APPROVED);
    }

    private void ownRequests() {
        ApprovalChain chain = new ApprovalChain(out);
        chain.open(chain.request().setSigner("ann"), "ben");
        chain.ask("the requester is not missing").is(1, WAITING, "cat");
        chain.revoke(BOB, "cat", false);
        chain.ask("too few keys without the requester's").is(1, Lapse.TOO_FEW_KEYS);

        ApprovalChain lenient = new ApprovalChain(out, version -> version.setRequesterVotes(true));
        lenient.open(lenient.request().setSigner("ann"), "ann", "ben");
        lenient.ask("the version lets the requester vote").is(1, APPROVED);
    }

    private void largeGroup() {
        ApprovalChain chain = new ApprovalChain(out, version -> {
            version.getGroupsBuilder(0).addPeople(personWithKey("dan", ecdsaKey()));
            version.getGroupsBuilder(1).addPeople(version.getGroups(2).getPeople(0));
            version.removeGroups(2).setPerGroup(2).setMinGroups(1);
        });
        Opening release = chain.open(chain.request(), "ann", "ann2", "ben");
        chain.ask("one of two people in each group").is(1, WAITING, "cat", "dan");
        chain.vote(release, APPROVE, "cat");
        chain.ask("two people of one group").is(1, APPROVED);
    }

    private static Person personWithKey(String name, Key key) {
        return Person.newBuilder().setName(name).addKeys(key).build();
    }

    /** Its point is the generator of P-256. */
    private static Key ecdsaKey() {
        return Key.newBuilder()
                .setSsh(ByteString.copyFromUtf8("\0\0\0\23ecdsa-sha2-nistp256\0\0\0\10nistp256\0\0\0\101\4")
                        .concat(ByteString.fromHex("6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
                                + "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5")))
                .build();
    }

    private void revocations() {
        ApprovalChain chain = new ApprovalChain(out);
        Opening release = chain.open(chain.request(), "ann", "ben");
        chain.revoke(BOB, "ben", false);
        chain.ask("a key was revoked after its vote").is(1, APPROVED);
        long before = chain.now();
        chain.revoke(BOB, "ben", true);
        chain.ask("a key was reported as stolen after its vote").is(1, WAITING, "cat");
        chain.ask("an audit of a time before a theft").with("atMillis", before).is(1, WAITING, "cat");
        Call.Builder lift = Call.newBuilder();
        lift.getLiftBuilder()
                .setPolicy(ApprovalChain.POLICY)
                .setMember("bob")
                .setKey(PolicyKeys.encode(chain.key("ben")));
        StatementText statement = PolicyStatements.lift(chain.id(), ApprovalChain.POLICY, "bob", chain.key("ben"), 2);
        chain.send(
                BOB,
                StatementCalls.signed(
                        lift.build(), VoteSignature.sign(BOB.operator().signer(), statement))
                        .toBuilder());
        chain.ask("a lifted revocation revives no vote").is(1, WAITING, "ben", "cat");
        chain.vote(release, APPROVE, "ben");
        chain.revoke(ALICE, "ci", true);
        chain.ask("approved anew, before the opener's key was stolen").is(1, APPROVED);
        chain.vote(release, WITHDRAW, "ann");
        chain.ask("the opener's key was stolen").is(1, Lapse.OPENER_KEY_STOLEN);
    }

    private void laterAttempts() {
        ApprovalChain chain = new ApprovalChain(out);
        Opening first = chain.open(
                chain.request()
                        .setDeadline(chain.vectors.in(Duration.ofDays(90)).millis()),
                "ann",
                "ben");
        chain.vote(first, REJECT, "ben", "cat");
        Opening second = chain.open(chain.request());
        chain.vote(first, WITHDRAW, "ben");
        chain.ask("a second attempt, after the first lost its approval").is(2, WAITING, "ann", "ben", "cat");
        chain.vectors.ledger.pause(Duration.ofDays(31));
        chain.send(BOB, Call.newBuilder().setPrune(second.getId()));
        chain.ask("the later attempt was pruned").is(1, Lapse.LATER_ATTEMPT);

        ApprovalChain pruned = new ApprovalChain(out);
        Opening only = pruned.open(pruned.request());
        pruned.vectors.ledger.pause(Duration.ofDays(31));
        pruned.send(BOB, Call.newBuilder().setPrune(only.getId()));
        pruned.ask("the only attempt was pruned").is(Cause.NOT_REQUESTED);
    }

    private void amendments() {
        ApprovalChain chain = new ApprovalChain(out);
        chain.open(chain.request(), "ann", "cat");
        Version second = chain.open(chain.replacement(), "ann", "cat", "dan").getNextVersion();
        chain.ask("approved under the pin, which was amended since").is(1, APPROVED);
        chain.ask("approved under a version before the pin", second).is(Cause.OLDER_VERSION);
        chain.ask("under an older version, and of other subjects", second)
                .subjects()
                .is(Cause.OLDER_VERSION);
        chain.ask("an older version is accepted", second)
                .acceptingOlderVersions()
                .is(1, APPROVED);
        Opening.Builder draft = chain.request();
        draft.getRequestBuilder().setRenewal(true);
        Opening renewal = chain.open(draft, "dan");
        chain.ask("a renewal waits, and the pin is new", second).is(2, WAITING, "ann", "ben");
        chain.ask("a renewal waits, and the pin is old").is(1, APPROVED);
        chain.ask("a renewal waits, and older versions are accepted", second)
                .acceptingOlderVersions()
                .is(1, APPROVED);
        chain.vote(renewal, APPROVE, "ben");
        chain.ask("renewed", second).is(2, APPROVED);
        chain.revoke(BOB, "cat", true);
        chain.ask("renewed under a version after the pin, whose amendment has a stolen key")
                .is(2, APPROVED);

        ApprovalChain twice = new ApprovalChain(out);
        twice.open(twice.request(), "ann");
        twice.open(twice.replacement().setSigner("ben"), "ann", "ben");
        twice.ask("the policy was amended while the request waited").is(1, Lapse.POLICY_AMENDED);
        twice.open(
                twice.amendment(
                        next -> next.getGroupsBuilder(1).getPeopleBuilder(0).setName("benjamin")),
                "ben",
                "dan");
        twice.open(twice.request(), "ann", "dan");
        twice.ask("two amendments after the pin, of which one renames a voter").is(2, APPROVED);
    }

    private void postQuantum() {
        SignatureScheme scheme = VectorChain.scheme("ml-dsa-65");
        ApprovalChain chain = new ApprovalChain(
                out,
                VectorChain.ofScheme(out, "two-schemes", "ed25519,ed25519+ml-dsa-65"),
                key -> signer(key, VectorChain.scheme("ed25519+ml-dsa-65")),
                version -> {});
        chain.open(chain.request(), "ann", "ben");
        chain.ask("a hybrid key approves").is(1, APPROVED);

        ApprovalChain pure = new ApprovalChain(
                out, VectorChain.ofScheme(out, "ml-dsa", "ml-dsa-65"), key -> signer(key, scheme), version -> {});
        pure.open(pure.request(), "ann", "ben");
        pure.ask("a post-quantum key approves").is(1, APPROVED);
        pure.ask(
                        "forged: a post-quantum key on a chain without its scheme",
                        new ForgedState(out.genesis("basic"), pure.receipt(pure.first)).receipt())
                .with("genesis", "basic")
                .is(Cause.INVALID);
    }

    /** Only ben has a long key, which keeps the file short. */
    private static Signer signer(String key, SignatureScheme scheme) {
        return key.equals("ben") ? scheme.signer(VectorChain.seed(key, scheme)) : VectorChain.signer(key);
    }
}
