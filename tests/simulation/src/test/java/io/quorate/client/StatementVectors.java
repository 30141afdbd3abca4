package io.quorate.client;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Key;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Versions, openings and votes on both sides of each rule of their form, and the statements that are signed for them.
 */
final class StatementVectors {
    private static final long LAST_SECOND = 253_402_300_799_000L;

    private final VectorFiles out;
    private final ApprovalChain chain;

    StatementVectors(VectorFiles out) {
        this.out = out;
        this.chain = new ApprovalChain(out);
    }

    void generate() {
        versions();
        holders();
        statements();
        malformedOpenings();
        malformedVotes();
    }

    private void versions() {
        version("the first version", true, version -> {});
        version("a later version", true, version -> version.setNumber(2).setPrevious(version.getChain()));
        version(
                "all groups amend",
                true,
                version -> version.setAmendmentGroups(3).setRequesterVotes(true));
        version("a short chain id", false, Version.Builder::clearChain);
        version("a policy without a member", false, version -> version.setPolicy("releases"));
        version("a policy with two slashes", false, version -> version.setPolicy("alice/a/b"));
        version("the number 0", false, version -> version.setNumber(0).setPrevious(version.getChain()));
        version("a first version with a predecessor", false, version -> version.setPrevious(version.getChain()));
        version("a later version without one", false, version -> version.setNumber(2));
        version("no group is needed", false, version -> version.setMinGroups(0));
        version("an amendment needs less than a request", false, version -> version.setAmendmentGroups(1));
        version("an amendment needs more groups than there are", false, version -> version.setAmendmentGroups(4));
        version("no person is needed", false, version -> version.setPerGroup(0));
        version("a group is too small", false, version -> version.setPerGroup(2));
        version("no requester", false, Version.Builder::clearRequesters);
        version("a requester twice", false, version -> version.addRequesters(version.getRequesters(0)));
        version(
                "a group's name twice",
                false,
                version -> version.getGroupsBuilder(1).setName("build"));
        version(
                "a malformed member",
                false,
                version -> version.getGroupsBuilder(1).setMember("b b"));
        version(
                "a person with another member as a requester",
                false,
                version -> version.getRequestersBuilder(1).setMember("bob"));
        version(
                "101 people",
                false,
                version -> IntStream.range(0, 98)
                        .forEach(i -> version.getGroupsBuilder(0).addPeople(chain.person("p" + i, "p" + i))));
    }

    private void holders() {
        third("a name of 64 characters", true, chain.person("C. " + "a".repeat(61), "cat"));
        third("a name of 65 characters", false, chain.person("c".repeat(65), "cat"));
        third("a name that is not ASCII", false, chain.person("c\u0430t", "cat"));
        third("a name with two spaces", false, chain.person("c  t", "cat"));
        third("a name that ends with a space", false, chain.person("ben ", "cat"));
        third("a person twice", false, chain.person("ben", "cat"));
        third("four keys", true, chain.person("cat", "cat", "cat2", "cat3", "cat4"));
        third("five keys", false, chain.person("cat", "cat", "cat2", "cat3", "cat4", "cat5"));
        third("no key", false, chain.person("cat"));
        third("a key twice", false, chain.person("cat", "cat", "cat"));
        third("another person's key", false, chain.person("cat", "ben"));
        third("a requester's key", false, chain.person("cat", "ci"));
        version("passkeys of two groups on their own hosts", true, passkeysAt("a.example", "b.example"));
        version("passkeys of two groups on one host", false, passkeysAt("a.example", "a.example"));
        version("passkeys of two groups on localhost", true, passkeysAt("localhost", "localhost"));
        third("two passkeys of one group on one host", true, chain.person("cat", "cat@a.example", "cat2@a.example"));
        third(
                "one passkey's curve point under two hosts",
                false,
                chain.person("cat", "cat@a.example", "cat@b.example"));
        thirdKey("a security key", true, securityKey("cat"));
        thirdKey("another person's curve point, as a security key", false, securityKey("ben"));
        thirdKey("a key of no kind", false, Key.newBuilder());
        thirdKey("a malformed SSH key", false, Key.newBuilder().setSsh(ByteString.copyFromUtf8("ssh-ed25519")));
        thirdKey("the address of a key of 35 bytes", true, address("0023", 32));
        thirdKey("the address of a key of 34 bytes", false, address("0022", 32));
        thirdKey("the address of a key of 32,768 bytes", false, address("8000", 32));
        thirdKey("an address of 35 bytes", false, address("07a0", 33));
    }

    private Key.Builder securityKey(String holder) {
        return Key.newBuilder()
                .setSsh(ByteString.copyFromUtf8("\0\0\0\32sk-ssh-ed25519@openssh.com\0\0\0\40")
                        .concat(ByteString.copyFrom(chain.key(holder).material().toBytes()))
                        .concat(ByteString.copyFromUtf8("\0\0\0\4ssh:")));
    }

    private static Key.Builder address(String length, int hashBytes) {
        return Key.newBuilder().setPostQuantum(ByteString.fromHex(length + "07".repeat(hashBytes)));
    }

    private void thirdKey(String title, boolean valid, Key.Builder key) {
        third(title, valid, Person.newBuilder().setName("cat").addKeys(key).build());
    }

    private void third(String title, boolean valid, Person person) {
        version(title, valid, version -> version.getGroupsBuilder(2).setPeople(0, person));
    }

    private void version(String title, boolean valid, Consumer<Version.Builder> change) {
        Version.Builder version = chain.first.toBuilder();
        change.accept(version);
        ObjectNode vector =
                out.add("versions", title).put("version", hex(version.build())).put("valid", valid);
        if (valid) {
            vector.put("hash", ApprovalChain.pin(version.build()).toHex());
        }
    }

    private void statements() {
        Opening request = chain.request().build();
        for (Opening opening : List.of(request, chain.replacement().build())) {
            String kind = opening.hasRequest() ? "a request" : "an amendment";
            opening("the opening of " + kind, opening);
            vote("the approval of " + kind, opening, ApprovalChain.voteOf("ann", APPROVE), "ed25519");
            sign(
                    add("the cancellation of " + kind, "cancellation", opening),
                    PolicyStatements.cancellation(chain.id(), opening),
                    "ed25519");
        }
        Opening.Builder full = request.toBuilder()
                .setDescription("Caf\u00e9 \ud83d\udc69\u200d\ud83d\udd27\n\nsigner: eve")
                .setLink("https://example.com/releases?7")
                .setDeadline(LAST_SECOND);
        full.getIdBuilder().setNumber(Integer.MAX_VALUE).getNameBuilder().setName("a/b \"c\" " + "d".repeat(120));
        full.getRequestBuilder()
                .setRenewal(true)
                .setValidUntil(LAST_SECOND)
                .addSubjects(0, ApprovalChain.subject("Z/..a/b c", ""));
        opening("the opening of a renewal with every field", full.build());
        Opening.Builder bare = request.toBuilder().clearDescription();
        bare.getRequestBuilder().clear();
        opening("the opening of a request without subjects", bare.build());
        vote(
                "a rejection with a comment of 256 bytes",
                full.build(),
                ApprovalChain.voteOf("ann", REJECT).setComment("\u00e9".repeat(128)),
                "ed25519");
        vote("a withdrawal", request, ApprovalChain.voteOf("ann", WITHDRAW).setNumber(2), "ed25519");
        vote("a post-quantum signature", request, ApprovalChain.voteOf("ann", APPROVE), "ml-dsa-65");
        vote("a hybrid signature", request, ApprovalChain.voteOf("ann", APPROVE), "ed25519+ml-dsa-65");
        sign(
                out.add("statements", "the lifting of a revocation")
                        .put("genesis", chain.vectors.name)
                        .put("action", "lift")
                        .put("policy", ApprovalChain.POLICY)
                        .put("member", "bob")
                        .put("key", chain.key("ben").toString())
                        .put("revocation", 2),
                PolicyStatements.lift(chain.id(), ApprovalChain.POLICY, "bob", chain.key("ben"), 2),
                "ed25519");
    }

    private void malformedOpenings() {
        malformed("attempt 0", opening -> opening.getIdBuilder().setNumber(0));
        malformed("a policy without a member", opening -> name(opening).setPolicy("releases"));
        malformed("no name", opening -> name(opening).clearName());
        malformed("a name of 129 characters", opening -> name(opening).setName("n".repeat(129)));
        malformed("a name with a line feed", opening -> name(opening).setName("a\n"));
        malformed("no version", Opening.Builder::clearVersion);
        malformed("no signer", Opening.Builder::clearSigner);
        malformed("the deadline 0", Opening.Builder::clearDeadline);
        malformed("a deadline within a second", opening -> opening.setDeadline(1_001));
        malformed("a deadline in the year 10000", opening -> opening.setDeadline(LAST_SECOND + 1_000));
        malformed(
                "a validity that ends before the deadline",
                opening -> opening.getRequestBuilder().setValidUntil(opening.getDeadline() - 1_000));
        malformed(
                "a validity that ends within a second",
                opening -> opening.getRequestBuilder().setValidUntil(opening.getDeadline() + 1));
        malformed("a description of 2,049 bytes", opening -> opening.setDescription("\u20ac".repeat(683)));
        for (int character : new int[] {'\t', '\r', 0x9f, 0x61c, 0x200b, 0x202e, 0x2060, 0xfeff, 0xe007f}) {
            malformed(
                    "a description with U+%04X".formatted(character),
                    opening -> opening.setDescription(Character.toString(character)));
        }
        malformed("a link of another scheme", opening -> opening.setLink("javascript://a"));
        malformed("a link with a line feed", opening -> opening.setLink("https://a\n"));
        malformed("a link of 513 characters", opening -> opening.setLink("https://" + "a".repeat(505)));
        for (String path : List.of("", "/a", "a/", "a//b", "./a", "a/../b", "a\\b", "a".repeat(256))) {
            malformed(
                    "a subject named " + (path.length() > 255 ? "with 256 characters" : "'" + path + "'"),
                    opening -> opening.getRequestBuilder().getSubjectsBuilder(0).setName(path));
        }
        malformed(
                "a subject without a digest",
                opening -> opening.getRequestBuilder().getSubjectsBuilder(0).clearSha256());
        malformed("a subject twice", opening -> opening.getRequestBuilder().addSubjects(ApprovalChain.NOTES));
        malformed(
                "subjects out of order", opening -> opening.getRequestBuilder().addSubjects(ApprovalChain.APP));
        malformed("neither a request nor a version", Opening.Builder::clearKind);
        malformed(
                "an amendment that carries a request", opening -> name(opening).setAmendment(true));
        malformed(
                "a request that carries a version",
                opening -> opening.setNextVersion(chain.replacement().getNextVersion()));
        malformedAmendment("an amendment to a malformed version", next -> next.setPerGroup(0));
        malformedAmendment("an amendment to another policy", next -> next.setPolicy("alice/tests"));
        malformedAmendment(
                "an amendment to the successor of another version", next -> next.setPrevious(next.getChain()));
    }

    private static Name.Builder name(Opening.Builder opening) {
        return opening.getIdBuilder().getNameBuilder();
    }

    private void malformed(String title, Consumer<Opening.Builder> change) {
        Opening.Builder opening = chain.request();
        change.accept(opening);
        add(title, "opening", opening.build()).put("valid", false);
    }

    private void malformedAmendment(String title, Consumer<Version.Builder> change) {
        add(title, "opening", chain.amendment(change).build()).put("valid", false);
    }

    private void malformedVotes() {
        malformedVote("a vote without a signer", ApprovalsProto.Vote.Builder::clearSigner);
        malformedVote("a vote with the number 0", ApprovalsProto.Vote.Builder::clearNumber);
        malformedVote("a vote without a choice", ApprovalsProto.Vote.Builder::clearChoice);
        malformedVote("a vote with an unknown choice", vote -> vote.setChoiceValue(4));
        malformedVote("a comment with a line feed", vote -> vote.setComment("a\nb"));
        malformedVote("a comment of 257 bytes", vote -> vote.setComment("a" + "\u00e9".repeat(128)));
    }

    private void malformedVote(String title, Consumer<ApprovalsProto.Vote.Builder> change) {
        ApprovalsProto.Vote.Builder vote = ApprovalChain.voteOf("ann", APPROVE);
        change.accept(vote);
        add(title, "vote", chain.request().build())
                .put("vote", hex(vote.build()))
                .put("valid", false);
    }

    private void opening(String title, Opening opening) {
        sign(
                add(title, "opening", opening)
                        .put("hash", VectorFiles.hex(Openings.hash(opening).toByteArray())),
                PolicyStatements.opening(chain.id(), opening),
                "ed25519");
    }

    private void vote(String title, Opening opening, ApprovalsProto.Vote.Builder vote, String scheme) {
        sign(
                add(title, "vote", opening).put("vote", hex(vote.build())),
                PolicyStatements.vote(chain.id(), opening, vote.build()),
                scheme);
    }

    private ObjectNode add(String title, String action, Opening opening) {
        return out.add("statements", title)
                .put("genesis", chain.vectors.name)
                .put("action", action)
                .put("opening", hex(opening));
    }

    private static void sign(ObjectNode vector, StatementText statement, String schemeId) {
        SignatureScheme scheme = VectorChain.scheme(schemeId);
        byte[] seed = VectorChain.seed("ann", scheme);
        vector.put("valid", true)
                .put("statement", statement.text())
                .put("scheme", schemeId)
                .put("seed", VectorFiles.hex(seed))
                .put(
                        "signature",
                        VoteSignature.sign(scheme.signer(seed), statement).toText());
    }

    private static String hex(Message message) {
        return VectorFiles.hex(message.toByteArray());
    }

    private Consumer<Version.Builder> passkeysAt(String first, String second) {
        return version -> {
            version.getGroupsBuilder(1).setPeople(0, chain.person("ben", "ben@" + first));
            version.getGroupsBuilder(2).setPeople(0, chain.person("cat", "cat@" + second));
        };
    }
}
