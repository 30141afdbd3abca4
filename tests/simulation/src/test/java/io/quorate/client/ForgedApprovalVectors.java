package io.quorate.client;

import static io.quorate.client.ApprovalChain.POLICY;
import static io.quorate.client.ApprovalChain.RELEASE;
import static io.quorate.modules.approvals.ApprovalTables.ATTEMPTS;
import static io.quorate.modules.approvals.ApprovalTables.KEYS;
import static io.quorate.modules.approvals.ApprovalTables.NAMES;
import static io.quorate.modules.approvals.ApprovalTables.OPENINGS;
import static io.quorate.modules.approvals.ApprovalTables.POLICIES;
import static io.quorate.modules.approvals.ApprovalTables.VERSIONS;
import static io.quorate.modules.approvals.ApprovalTables.VOTES;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static io.quorate.modules.proto.ApprovalsProto.Status.APPROVED;
import static io.quorate.modules.proto.ApprovalsProto.Status.WAITING;

import com.google.protobuf.ByteString;
import io.quorate.apps.approvals.client.ApprovalResult.Cause;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.AttemptState;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.NameState;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Policy;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.proto.ApprovalsProto.StoredOpening;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * States that no execution leads to, certified with all consensus keys. The attacker also has the keys of the requester
 * ci, of eve and of mal, and every statement that anybody has signed for something else. Each group of cases begins
 * with one that is approved, and from which the others differ only as their names say.
 */
final class ForgedApprovalVectors {
    private static final String ATTEMPT = POLICY + "/request/" + RELEASE + "/1";

    private final VectorFiles out;
    private final ApprovalChain chain;
    private final Opening release;
    private final Receipt beforeRequest;

    /** An amendment that gives the places of ben and cat to eve and mal. */
    private final Opening takeover;

    ForgedApprovalVectors(VectorFiles out) {
        this.out = out;
        chain = new ApprovalChain(out);
        release = chain.request().build();
        beforeRequest = chain.receipt(chain.first);
        takeover = chain.amendment(next -> {
                    next.getGroupsBuilder(1).setPeople(0, chain.person("eve", "eve"));
                    next.getGroupsBuilder(2).setPeople(0, chain.person("mal", "mal"));
                })
                .build();
    }

    void generate() {
        chain.ask("a rebuilt state with genuine signatures", approved().receipt())
                .is(1, APPROVED);
        votes();
        movedVotes();
        counting();
        openings();
        entries();
        amendments();
        versions();
        restart();
    }

    private void votes() {
        StoredVote genuine = approval("ben", release);
        secondVote("a vote with an invented signature", edited(genuine, vote -> {
            ByteString ssh = vote.getSigned().getSignature().getSsh();
            ByteString other =
                    approval("eve", release).getSigned().getSignature().getSsh();
            vote.getSignedBuilder()
                    .getSignatureBuilder()
                    .setSsh(ssh.substring(0, ssh.size() - 64).concat(other.substring(other.size() - 64)));
        }));
        secondVote(
                "a vote without a signature",
                edited(genuine, vote -> vote.getSignedBuilder().clearSignature()));
        secondVote("a stranger's vote", approval("eve", release));
        secondVote("a stranger's key under a person's name", vote("eve", release, genuine.getVote()));
        secondVote("one person's key under another's name", vote("ann2", release, genuine.getVote()));
        secondVote("the vote of a requester who is no person", approval("ci", release));
        secondVote(
                "a rejection turned into an approval",
                edited(
                        vote("ben", release, ApprovalChain.voteOf("ben", REJECT).build()),
                        vote -> vote.getVoteBuilder().setChoice(APPROVE)));
        secondVote(
                "a vote with another number",
                edited(genuine, vote -> vote.getVoteBuilder().setNumber(2)));
        secondVote(
                "a vote with another comment",
                edited(genuine, vote -> vote.getVoteBuilder().setComment("tested")));
        secondVote(
                "a vote that was signed with the number 0",
                vote("ben", release, genuine.getVote().toBuilder().setNumber(0).build()));
        secondVote(
                "a vote with an unknown choice",
                edited(genuine, vote -> vote.getVoteBuilder().setChoiceValue(4)));
        secondVote(
                "a vote that names another chain than was signed",
                edited(genuine, vote -> vote.getSignedBuilder().setChain(release.getVersion())));
        secondVote(
                "a vote with a short chain id",
                edited(genuine, vote -> vote.getSignedBuilder().clearChain()));
        secondVote(
                "a vote before 1970",
                edited(genuine, vote -> vote.getSignedBuilder().setTime(-1)));
        secondVote(
                "a vote after the year 9999",
                edited(genuine, vote -> vote.getSignedBuilder().setTime(253_402_300_799_001L)));
        invalid(
                "a forged vote beyond the threshold",
                state(release, approval("ann", release), genuine, approval("eve", release)));
    }

    private void movedVotes() {
        moved("attempt", other -> other.getIdBuilder().setNumber(2));
        moved("name", other -> other.getIdBuilder().getNameBuilder().setName("release-6"));
        moved("policy", other -> other.getIdBuilder().getNameBuilder().setPolicy("alice/tests"));
        moved("version", other -> other.setVersion(Openings.hash(release)));
        moved("artifact", other -> other.getRequestBuilder().removeSubjects(0));
        moved("description", other -> other.setDescription("A test"));
        moved("validity", other -> other.getRequestBuilder().setValidUntil(other.getDeadline()));
        Opening.Builder amendment = chain.replacement();
        amendment.getIdBuilder().getNameBuilder().setName(RELEASE);
        secondVote("the vote on an amendment of the same name", approval("ben", amendment.build()));
        invalid(
                "an approved amendment, stored as the request",
                approvedBy(amendment.build(), "ann", "ben")
                        .put(OPENINGS, ATTEMPT, opened("ci", amendment.build()))
                        .put(NAMES, POLICY + "/request/" + RELEASE, lastAttempt(1))
                        .delete(
                                KEYS,
                                POLICY + "/bob/" + chain.key("dan").material().toHex()));
        Opening.Builder other = release.toBuilder();
        other.getIdBuilder().getNameBuilder().setName("release-6");
        invalid(
                "an approved request, stored under another name",
                approvedBy(other.build(), "ann", "ben")
                        .put(OPENINGS, ATTEMPT, opened("ci", other.build()))
                        .put(NAMES, POLICY + "/request/" + RELEASE, lastAttempt(1)));
    }

    private void moved(String what, Consumer<Opening.Builder> change) {
        Opening.Builder other = release.toBuilder();
        change.accept(other);
        secondVote("the vote on another " + what, approval("ben", other.build()));
    }

    private void counting() {
        forged("recorded as approved with one vote", approvedBy(release, "ann")).is(1, WAITING, "ben", "cat");
        forged("one person with two keys", approvedBy(release, "ann", "ann2")).is(1, WAITING, "ben", "cat");
        invalid("one vote twice", approvedBy(release, "ann", "ann"));
        invalid(
                "an approval stored after its withdrawal",
                state(
                        release,
                        approval("ann", release),
                        vote(
                                "ben",
                                release,
                                ApprovalChain.voteOf("ben", WITHDRAW).build()),
                        approval("ben", release)));
        Opening own = release.toBuilder().setSigner("ann").build();
        forged("the requester's own vote", approvedBy(own, "ann", "ben")).is(1, WAITING, "cat");
        forged("the requester's own vote, with another key", approvedBy(own, "ann2", "ben"))
                .is(1, WAITING, "cat");
        invalid("more votes than entries", counted(Integer.MAX_VALUE));
        forged("a negative number of votes", counted(-1)).is(1, WAITING, "ann", "ben", "cat");
        forged(
                        "a theft and a vote whose numbers exceed 2^53",
                        state(
                                        release,
                                        approval("ann", release),
                                        edited(
                                                approval("ben", release),
                                                vote -> vote.getSignedBuilder().setRevocations(Long.MAX_VALUE - 1)))
                                .put(
                                        KEYS,
                                        keyEntry("ben"),
                                        KeyState.newBuilder()
                                                .setTheft(Long.MAX_VALUE)
                                                .build()))
                .is(1, WAITING, "ben", "cat");
    }

    private ForgedState counted(int votes) {
        return approved()
                .put(
                        ATTEMPTS,
                        ATTEMPT,
                        AttemptState.newBuilder().setVotes(votes).build());
    }

    private void openings() {
        invalid("opened by a stranger's key", approved().put(OPENINGS, ATTEMPT, opened("eve", release)));
        invalid(
                "opened by a person who is no requester",
                approvedBy(release.toBuilder().setSigner("cat").build(), "ann", "ben"));
        invalid(
                "the signature of a cancellation on the opening",
                approved()
                        .edit(
                                OPENINGS,
                                ATTEMPT,
                                stored -> stored.toBuilder()
                                        .setSigned(signed("ci", PolicyStatements.cancellation(chain.id(), release)))
                                        .build()));
        invalid(
                "the signature of the opening on a cancellation",
                approved()
                        .edit(
                                ATTEMPTS,
                                ATTEMPT,
                                state -> state.toBuilder()
                                        .setCancellation(opened("ci", release).getSigned())
                                        .build()));
        Opening.Builder twoLines = release.toBuilder();
        twoLines.getRequestBuilder().getSubjectsBuilder(1).setName("docs\nsigner: ann");
        invalid("a signed opening with a line feed in a subject", approvedBy(twoLines.build(), "ann", "ben"));
    }

    private void entries() {
        invalid("without the policy", approved().omit(POLICIES, POLICY));
        invalid("without the name", approved().omit(NAMES, POLICY + "/request/" + RELEASE));
        invalid("without the opening", approved().omit(OPENINGS, ATTEMPT));
        invalid("without the attempt's state", approved().omit(ATTEMPTS, ATTEMPT));
        invalid("without a vote", approved().omit(VOTES, ATTEMPT + "/1"));
        invalid("a vote is absent", approved().delete(VOTES, ATTEMPT + "/1"));
        invalid("without the state of a voter's key", approved().omit(KEYS, keyEntry("ben")));
        invalid("without the state of a key that has not voted", approved().omit(KEYS, keyEntry("cat")));
        invalid(
                "without the last attempt",
                approved()
                        .edit(
                                NAMES,
                                POLICY + "/request/" + RELEASE,
                                name -> name.toBuilder()
                                        .setLastAttempt(Integer.MAX_VALUE)
                                        .build()));
        Opening.Builder later = release.toBuilder();
        later.getIdBuilder().setNumber(2);
        invalid(
                "an invented attempt after the approved one",
                withAttempt(approved(), later.build(), approval("eve", later.build()))
                        .edit(
                                NAMES,
                                POLICY + "/request/" + RELEASE,
                                name -> name.toBuilder().setLastApproved(1).build()));
        invalid("a vote with an unknown field", approved().editBytes(VOTES, ATTEMPT + "/1", followedBy("7801")));
        invalid("a field twice", approved().editBytes(ATTEMPTS, ATTEMPT, followedBy("0802")));
        invalid("an explicit default", approved().editBytes(ATTEMPTS, ATTEMPT, followedBy("1800")));
        invalid("fields out of order", stateOfAttempt("10010802"));
        invalid("a padded number", stateOfAttempt("0882001001"));
        invalid("a count of more than 32 bits", stateOfAttempt("0882808080101001"));
    }

    private static UnaryOperator<byte[]> followedBy(String hex) {
        return bytes ->
                ByteString.copyFrom(bytes).concat(ByteString.fromHex(hex)).toByteArray();
    }

    private ForgedState stateOfAttempt(String hex) {
        return approved()
                .editBytes(ATTEMPTS, ATTEMPT, genuine -> ByteString.fromHex(hex).toByteArray());
    }

    private void amendments() {
        Version next = takeover.getNextVersion();
        chain.ask(
                        "a rebuilt amendment with genuine signatures",
                        amended(takeover, "ann", "ben", "eve").receipt())
                .is(1, APPROVED);
        invalid("a version without an amendment", under(next));
        invalid("an amendment without votes", amended(takeover));
        invalid("an amendment that only the new people approve", amended(takeover, "eve", "mal"));
        invalid("an amendment with too few approvals under the old version", amended(takeover, "ann", "eve", "mal"));
        invalid("an amendment with too few approvals under the new version", amended(takeover, "ann", "ben"));
        invalid("an amendment that one person approves with two keys", amended(takeover, "ann", "ann2", "eve"));
        String bensVote = keyOf(takeover.getId()) + "/1";
        Map<String, StoredVote> instead = new LinkedHashMap<>();
        instead.put(
                "a rejection",
                vote("ben", takeover, ApprovalChain.voteOf("ben", REJECT).build()));
        instead.put("the vote on a request", approval("ben", release));
        instead.put(
                "the vote on another next version",
                approval("ben", chain.replacement().build()));
        instead.put(
                "a new key under an old name",
                vote("mal", takeover, ApprovalChain.voteOf("ben", APPROVE).build()));
        instead.forEach((what, vote) -> invalid(
                "an amendment that counts " + what,
                amended(takeover, "ann", "ben", "eve").put(VOTES, bensVote, vote)));
    }

    private void versions() {
        Version next = takeover.getNextVersion();
        Opening genuine = chain.replacement().build();
        invalid(
                "a version that names the amendment of another",
                withAttempt(installed(under(next), next, genuine), genuine, approvals(genuine, "ann", "ben")));
        invalid(
                "a version that names an approved request as its amendment",
                installed(
                        under(next),
                        next,
                        release.toBuilder().setVersion(PolicyVersion.hash(next)).build()));
        invalid(
                "the attacker's version 1",
                under(next.toBuilder().setNumber(1).clearPrevious().build()));
        String pin = ApprovalChain.pin(chain.first).toHex();
        invalid(
                "the attacker's version under the hash of the pin",
                withVersion(approvedBy(release, "eve", "mal"), next).put(VERSIONS, pin, stored(next)));

        Version second = genuine.getNextVersion();
        Opening underSecond =
                release.toBuilder().setVersion(PolicyVersion.hash(second)).build();
        ForgedState swapped = withVersion(withVersion(approvedBy(underSecond, "eve", "mal"), next), second);
        withAttempt(swapped, genuine, approvals(genuine, "ann", "ben"));
        invalid(
                "the attacker's version under the hash of a genuine later one",
                swapped.put(
                        VERSIONS,
                        ApprovalChain.pin(second).toHex(),
                        stored(next).toBuilder().setAmendment(genuine.getId()).build()));

        Version older = next.toBuilder().setNumber(1).clearPrevious().build();
        forged("the attacker's version as an older one", withVersion(under(older), second))
                .policy(ApprovalChain.pin(second))
                .acceptingOlderVersions()
                .is(Cause.INVALID);
        forged(
                        "the attacker's version under the hash of an older one",
                        withVersion(withVersion(approvedBy(release, "eve", "mal"), older), second)
                                .put(VERSIONS, pin, stored(older)))
                .policy(ApprovalChain.pin(second))
                .acceptingOlderVersions()
                .is(Cause.INVALID);

        Opening.Builder further = takeover.toBuilder().setVersion(PolicyVersion.hash(next));
        further.getIdBuilder().getNameBuilder().setName("version-3");
        further.getNextVersionBuilder().setNumber(3).setPrevious(PolicyVersion.hash(next));
        invalid(
                "a signed amendment of a version that has none",
                withVersion(amended(further.build(), "eve", "mal"), next));

        ApprovalChain strict = new ApprovalChain(out, version -> version.setAmendmentGroups(3));
        Opening weakening = strict.amendment(
                        version -> version.setAmendmentGroups(2).clearGroups().addAllGroups(next.getGroupsList()))
                .build();
        forged(
                        "an amendment with the approvals that a request needs",
                        withVersion(amended(weakening, "ann", "ben", "eve"), strict.first))
                .policy(ApprovalChain.pin(strict.first))
                .is(Cause.INVALID);
    }

    /** The test builds this state, but an honest restart leads to the same. */
    private void restart() {
        Genesis restarted = out.genesis("restarted");
        ApprovalsProto.Vote vote = ApprovalChain.voteOf("ben", APPROVE).build();
        Signed signed = signed("ben", PolicyStatements.vote(restarted.chain(), release, vote)).toBuilder()
                .setChain(ApprovalChain.bytes(restarted.chain().hash()))
                .build();
        ForgedState state = new ForgedState(restarted, approved().receipt())
                .edit(
                        VOTES,
                        ATTEMPT + "/1",
                        stored -> stored.toBuilder().setSigned(signed).build());
        chain.ask("votes from before and after a restart", state.receipt())
                .with("genesis", "restarted")
                .is(1, APPROVED);
        chain.ask(
                        "a receipt from before a restart, with the new genesis",
                        approved().receipt())
                .with("genesis", "restarted")
                .is(Check.CHAIN);
    }

    private void secondVote(String title, StoredVote vote) {
        invalid(title, state(release, approval("ann", release), vote));
    }

    private void invalid(String title, ForgedState state) {
        forged(title, state).is(Cause.INVALID);
    }

    private ApprovalCase forged(String title, ForgedState state) {
        return chain.ask("forged: " + title, state.receipt());
    }

    private ForgedState approved() {
        return approvedBy(release, "ann", "ben");
    }

    private ForgedState approvedBy(Opening opening, String... keys) {
        return state(opening, approvals(opening, keys));
    }

    private ForgedState state(Opening opening, StoredVote... votes) {
        return withAttempt(new ForgedState(chain.vectors.ledger.genesis, beforeRequest), opening, votes);
    }

    /** This version is the current one, and eve and mal have approved the release under it. */
    private ForgedState under(Version version) {
        ByteString hash = PolicyVersion.hash(version);
        return withVersion(approvedBy(release.toBuilder().setVersion(hash).build(), "eve", "mal"), version)
                .put(POLICIES, POLICY, Policy.newBuilder().setCurrent(hash).build());
    }

    /** As {@link #under}, with an amendment that these keys have approved. */
    private ForgedState amended(Opening amendment, String... keys) {
        Version next = amendment.getNextVersion();
        return withAttempt(installed(under(next), next, amendment), amendment, approvals(amendment, keys));
    }

    private static ForgedState installed(ForgedState state, Version version, Opening amendment) {
        return state.put(
                VERSIONS,
                ApprovalChain.pin(version).toHex(),
                stored(version).toBuilder().setAmendment(amendment.getId()).build());
    }

    private static ForgedState withVersion(ForgedState state, Version version) {
        new PolicyVersion(version)
                .holders()
                .forEach(holder -> holder.keys()
                        .forEach(key -> state.delete(
                                KEYS,
                                POLICY + "/" + holder.member() + "/"
                                        + key.material().toHex())));
        return state.put(VERSIONS, ApprovalChain.pin(version).toHex(), stored(version));
    }

    private ForgedState withAttempt(ForgedState state, Opening opening, StoredVote... votes) {
        String key = keyOf(opening.getId());
        state.put(
                        NAMES,
                        key.substring(0, key.lastIndexOf('/')),
                        lastAttempt(opening.getId().getNumber()))
                .put(OPENINGS, key, opened(opening.getSigner(), opening))
                .put(
                        ATTEMPTS,
                        key,
                        AttemptState.newBuilder()
                                .setVotes(votes.length)
                                .setWasApproved(true)
                                .build());
        for (int index = 0; index < votes.length; index++) {
            state.put(VOTES, key + "/" + index, votes[index]);
        }
        return state;
    }

    private static NameState lastAttempt(int number) {
        return NameState.newBuilder()
                .setLastAttempt(number)
                .setLastApproved(number)
                .build();
    }

    private static StoredVersion stored(Version version) {
        return StoredVersion.newBuilder().setVersion(version).build();
    }

    private static String keyOf(AttemptId id) {
        Name name = id.getName();
        return POLICY + (name.getAmendment() ? "/amendment/" : "/request/") + name.getName() + "/" + id.getNumber();
    }

    private String keyEntry(String keyOfBob) {
        return POLICY + "/bob/" + chain.key(keyOfBob).material().toHex();
    }

    private StoredOpening opened(String key, Opening opening) {
        return StoredOpening.newBuilder()
                .setOpening(opening)
                .setSigned(signed(key, PolicyStatements.opening(chain.id(), opening)))
                .build();
    }

    private StoredVote[] approvals(Opening opening, String... keys) {
        return Stream.of(keys).map(key -> approval(key, opening)).toArray(StoredVote[]::new);
    }

    private StoredVote approval(String key, Opening opening) {
        return vote(key, opening, ApprovalChain.voteOf(key, APPROVE).build());
    }

    private StoredVote vote(String key, Opening opening, ApprovalsProto.Vote vote) {
        return StoredVote.newBuilder()
                .setVote(vote)
                .setSigned(signed(key, PolicyStatements.vote(chain.id(), opening, vote)))
                .setApprovals(1)
                .build();
    }

    private static StoredVote edited(StoredVote vote, Consumer<StoredVote.Builder> edit) {
        StoredVote.Builder builder = vote.toBuilder();
        edit.accept(builder);
        return builder.build();
    }

    private Signed signed(String key, StatementText statement) {
        return Signed.newBuilder()
                .setSignature(chain.sign(key, statement).toProto())
                .setChain(ApprovalChain.bytes(chain.id().hash()))
                .setTime(chain.now())
                .build();
    }
}
