package io.quorate.apps.approvals.simulation;

import com.google.protobuf.ByteString;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cancel;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Key;
import io.quorate.modules.proto.ApprovalsProto.Open;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Revoke;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.ChainId;
import io.quorate.simulator.scheme.NamedKeys;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The keys of a policy of three people and two requesters, and the calls that they sign. Any two people approve.
 * Everybody has a first key, which may be stolen, and a spare one, so that an amendment is always possible.
 *
 * <p>The keys are real Ed25519 keys, since the module checks SSH signatures itself.
 */
final class SimulatedPolicy {
    private static final List<String> PEOPLE = List.of("ann", "bob", "cat");
    private static final List<String> REQUESTERS = List.of("ci", "nightly");

    private final ChainId chain;
    private final String name;
    private final Map<VoterKey, Signer> signers = new LinkedHashMap<>();
    private final Set<VoterKey> stolen = new LinkedHashSet<>();
    private final Version first;

    /** @param members those to which the people and requesters belong, in turn */
    SimulatedPolicy(ChainId chain, String name, List<String> members) {
        this.chain = chain;
        this.name = name;
        Version.Builder version = Version.newBuilder()
                .setChain(ByteString.copyFrom(chain.hash().toBytes()))
                .setPolicy(name)
                .setNumber(1)
                .setMinGroups(2)
                .setPerGroup(1)
                .setAmendmentGroups(2);
        for (int at = 0; at < PEOPLE.size(); at++) {
            version.addGroupsBuilder()
                    .setName("group " + at)
                    .setMember(members.get(at % members.size()))
                    .addPeople(newPerson(PEOPLE.get(at)));
        }
        for (int at = 0; at < REQUESTERS.size(); at++) {
            version.addRequestersBuilder()
                    .setMember(members.get(at % members.size()))
                    .setPerson(newPerson(REQUESTERS.get(at)));
        }
        this.first = version.build();
    }

    private Person newPerson(String person) {
        return Person.newBuilder()
                .setName(person)
                .addKeys(newKey())
                .addKeys(newKey())
                .build();
    }

    private Key newKey() {
        Signer signer = NamedKeys.signer(SignatureSchemes.ed25519(), "policy key " + signers.size());
        VoterKey key = VoterKey.of(signer.publicKey());
        signers.put(key, signer);
        return PolicyKeys.encode(key);
    }

    String name() {
        return name;
    }

    /** The version after this one. It replaces the stolen keys, and the first key of one group's person. */
    Version next(Version current, int group) {
        Version.Builder next =
                current.toBuilder().setNumber(current.getNumber() + 1).setPrevious(PolicyVersion.hash(current));
        next.getGroupsBuilder(group).getPeopleBuilder(0).setKeys(0, newKey());
        next.getGroupsBuilderList().forEach(each -> replaceStolenKey(each.getPeopleBuilder(0)));
        next.getRequestersBuilderList().forEach(each -> replaceStolenKey(each.getPersonBuilder()));
        return next.build();
    }

    private void replaceStolenKey(Person.Builder person) {
        if (stolen.contains(PolicyKeys.decode(person.getKeys(0)))) {
            person.setKeys(0, newKey());
        }
    }

    /** The key with which its holder signs. */
    VoterKey keyOf(KeyHolder holder) {
        return holder.keys().get(stolen.contains(holder.keys().getFirst()) ? 1 : 0);
    }

    /** Returns the stolen key. Its holder signs with the spare one from now on. */
    VoterKey stealFrom(KeyHolder holder) {
        stolen.add(holder.keys().getFirst());
        return holder.keys().getFirst();
    }

    Call publish() {
        return Call.newBuilder().setPublish(first).build();
    }

    Call open(Opening opening, VoterKey key) {
        return Call.newBuilder()
                .setOpen(Open.newBuilder()
                        .setOpening(opening)
                        .setSignature(sign(key, PolicyStatements.opening(chain, opening))))
                .build();
    }

    Call vote(Attempt attempt, KeyHolder person, VoterKey key, Choice choice) {
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner(person.name())
                .setNumber(attempt.nextNumber(key))
                .setChoice(choice)
                .build();
        Cast.Builder cast = Cast.newBuilder()
                .setAttempt(attempt.id())
                .setVote(vote)
                .setSignature(sign(key, PolicyStatements.vote(chain, attempt.opening(), vote)));
        return (choice == Choice.APPROVE
                        ? Call.newBuilder().setApprove(cast)
                        : Call.newBuilder().setOppose(cast))
                .build();
    }

    Call cancel(Opening opening, VoterKey key) {
        return Call.newBuilder()
                .setCancel(Cancel.newBuilder()
                        .setAttempt(opening.getId())
                        .setSignature(sign(key, PolicyStatements.cancellation(chain, opening))))
                .build();
    }

    Call reportStolen(VoterKey key) {
        return Call.newBuilder()
                .setRevoke(Revoke.newBuilder()
                        .setPolicy(name)
                        .setKey(PolicyKeys.encode(key))
                        .setStolen(true))
                .build();
    }

    private ApprovalsProto.VoteSignature sign(VoterKey key, StatementText statement) {
        return VoteSignature.sign(Objects.requireNonNull(signers.get(key)), statement)
                .toProto();
    }
}
