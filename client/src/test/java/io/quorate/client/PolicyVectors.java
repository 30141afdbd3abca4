package io.quorate.client;

import static io.quorate.client.ApprovalChain.ALL;
import static io.quorate.client.ApprovalChain.ANN;
import static io.quorate.client.ApprovalChain.APP;
import static io.quorate.client.ApprovalChain.BEN;
import static io.quorate.client.ApprovalChain.CLEO;
import static io.quorate.client.ApprovalChain.DAN;
import static io.quorate.client.ApprovalChain.NOTES;
import static io.quorate.client.ApprovalChain.RELEASE;
import static io.quorate.client.JudgedVote.Verdict.BAD_SIGNATURE;
import static io.quorate.client.JudgedVote.Verdict.COUNTS;
import static io.quorate.client.JudgedVote.Verdict.KEY_NOT_VALID;
import static io.quorate.client.JudgedVote.Verdict.NOT_IN_POLICY;
import static io.quorate.client.JudgedVote.Verdict.OTHER_VALUE;
import static io.quorate.client.JudgedVote.Verdict.UNKNOWN_KEY;
import static io.quorate.client.JudgedVote.Verdict.WITHDRAWN;
import static io.quorate.modules.statements.Request.APPROVE;
import static io.quorate.modules.statements.Request.REJECT;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.client.Approval.Demand;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Genuine receipts under policies that are met, and unmet at each demand. */
final class PolicyVectors {
    private final VectorFiles out;
    private final ApprovalChain chain;

    PolicyVectors(VectorFiles out) {
        this.out = out;
        this.chain = new ApprovalChain(out);
    }

    void generate() {
        votes();
        expectations();
        approvers();
        periods();
        withdrawals();
        lateVotes();
        endings();
        validity();
        otherDecisions();
        stolenKeys();
        postQuantumKeys();
    }

    private void votes() {
        Pin early = Pin.of(chain.vectors.ledger.top().header());
        add("not opened yet").pending(Demand.TOPIC);
        chain.open("release");
        add("no vote yet").pending(Demand.RESULT);
        chain.approve(ANN);
        chain.vote(DAN, REJECT, "Zo\u00eb's build has another digest");
        chain.approve(BEN);
        add("one vote is missing").pending(Demand.RESULT, COUNTS, OTHER_VALUE, COUNTS);
        add("open, but a rejection keeps the policy from being met")
                .policy(chain.policy(4, ALL))
                .unmet(Demand.RESULT, COUNTS, OTHER_VALUE, COUNTS);
        add("the policy has its signatures, but the decision is open")
                .policy(chain.policy(2, ALL))
                .pending(Demand.RESULT, COUNTS, OTHER_VALUE, COUNTS);
        chain.approve(CLEO);
        add("three for and one against").approved(COUNTS, OTHER_VALUE, COUNTS, COUNTS);
        add("three for and one against are not four")
                .policy(chain.policy(4, ALL))
                .unmet(Demand.SIGNATURES, COUNTS, OTHER_VALUE, COUNTS, COUNTS);
        add("another result").value(REJECT).unmet(Demand.RESULT, OTHER_VALUE, COUNTS, OTHER_VALUE, OTHER_VALUE);

        Policy trusting = chain.policy(3, ALL).trusting(early);
        Receipt fromPin = chain.vectors.ledger.receipt("decision", chain.topic, Optional.of(early.height()));
        add("from the trusted block", fromPin).policy(trusting).approved(COUNTS, OTHER_VALUE, COUNTS, COUNTS);
        add("without the trusted block").policy(trusting).refused(Check.CHECKPOINT);
    }

    private void expectations() {
        chain.open("expectations");
        chain.approve(ANN, BEN, CLEO);
        add("another topic").topic("alice/release").unmet(Demand.TOPIC);
        add("the absence of another topic", chain.vectors.ledger.receipt("decision", "alice/none"))
                .unmet(Demand.TOPIC);
        add("the decision without its parts", chain.vectors.ledger.receipt("quorum/decisions", chain.topic))
                .unmet(Demand.TOPIC);
        add("all subjects, in another order").subjects(NOTES, APP).approved(COUNTS, COUNTS, COUNTS);
        add("no subject").subjects().unmet(Demand.SUBJECT, COUNTS, COUNTS, COUNTS);
        RequestSubject other = ApprovalChain.subject(APP.name(), "version 1.4.1");
        add("another digest").subjects(other).unmet(Demand.SUBJECT, COUNTS, COUNTS, COUNTS);
        add("one of two subjects differs").subjects(NOTES, other).unmet(Demand.SUBJECT, COUNTS, COUNTS, COUNTS);
        add("what was approved as NOTES.txt is shipped as the application")
                .subjects(new RequestSubject(APP.name(), NOTES.sha256()))
                .unmet(Demand.SUBJECT, COUNTS, COUNTS, COUNTS);
        add("a name in another case")
                .subjects(new RequestSubject("App.tar.gz", APP.sha256()))
                .unmet(Demand.SUBJECT, COUNTS, COUNTS, COUNTS);

        Duration hour = Duration.ofHours(1);
        Instant limit = chain.now().plus(hour);
        add("exactly as old as allowed").maxAge(hour).now(limit).approved(COUNTS, COUNTS, COUNTS);
        add("a millisecond too old").maxAge(hour).now(limit.plusMillis(1)).pending(Demand.AGE, COUNTS, COUNTS, COUNTS);
        Instant behind = chain.now().minus(Duration.ofMinutes(1));
        add("a minute ahead of the clock").maxAge(hour).now(behind).approved(COUNTS, COUNTS, COUNTS);
        add("further ahead of the clock")
                .maxAge(hour)
                .now(behind.minusMillis(1))
                .pending(Demand.AGE, COUNTS, COUNTS, COUNTS);
        add("ahead of the clock, without a maximum age")
                .now(behind.minusMillis(1))
                .approved(COUNTS, COUNTS, COUNTS);
    }

    private void approvers() {
        add("an approver was added")
                .policy(chain.policy(3, List.of(ANN, BEN, CLEO, DAN, "bob/eve")))
                .approved(COUNTS, COUNTS, COUNTS);
        add("an approver was removed")
                .policy(chain.policy(3, List.of(ANN, BEN, DAN)))
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, NOT_IN_POLICY);
        add("the missing approver is no elector")
                .policy(chain.policy(3, List.of(ANN, BEN, "bob/eve")))
                .unmet(Demand.SIGNATURES, COUNTS, COUNTS, NOT_IN_POLICY);
        add("two of one group are one group")
                .policy(grouped(2, 1, List.of(ANN, BEN), List.of(DAN)))
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, NOT_IN_POLICY);
        add("two in one of two groups")
                .policy(grouped(1, 2, List.of(ANN, DAN), List.of(BEN, CLEO)))
                .approved(COUNTS, COUNTS, COUNTS);
        add("two in each of two groups")
                .policy(grouped(2, 2, List.of(ANN, DAN), List.of(BEN, CLEO)))
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, COUNTS);
        add("by default, all groups must approve")
                .policy(chain.policy(3, ALL)
                        .toJson()
                        .without(List.of("minGroups", "perGroup"))
                        .toString())
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, COUNTS);

        String policy = chain.policy(3, ALL).toJson().toString();
        String line = ApprovalChain.key(ANN).toString();
        String hex = ApprovalChain.signer(ANN).publicKey().toHex();
        String id = chain.genesis.chain().hash().toHex();
        add("hex in upper case")
                .policy(policy.replace(line, hex.toUpperCase(Locale.ROOT)).replace(id, id.toUpperCase(Locale.ROOT)))
                .approved(COUNTS, COUNTS, COUNTS);
        add("a key with its comment")
                .policy(policy.replace(line, line + " ann@example.org\\n"))
                .approved(COUNTS, COUNTS, COUNTS);
        add("another key")
                .policy(withKeys(ANN, always(ApprovalChain.key("other"))))
                .pending(Demand.SIGNATURES, UNKNOWN_KEY, COUNTS, COUNTS);
        add("the second key")
                .policy(withKeys(ANN, always(ApprovalChain.key("other")), always(ApprovalChain.key(ANN))))
                .approved(COUNTS, COUNTS, COUNTS);
        add("a security key is demanded, and its secret signed without it")
                .policy(withKeys(ANN, always(new VoterKey.Ssh(ApprovalChain.securityKey(ANN)))))
                .pending(Demand.SIGNATURES, UNKNOWN_KEY, COUNTS, COUNTS);
    }

    /** Cleo's vote is in the latest block. */
    private void periods() {
        Instant voted = chain.now();
        Instant next = voted.plusSeconds(1);
        add("valid from the time of the vote")
                .policy(withKeys(CLEO, from(CLEO, voted)))
                .approved(COUNTS, COUNTS, COUNTS);
        add("valid from a second later")
                .policy(withKeys(CLEO, from(CLEO, next)))
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, KEY_NOT_VALID);
        add("the approver left after the vote")
                .policy(withKeys(CLEO, until(CLEO, next)))
                .now(next.plus(Duration.ofDays(365)))
                .approved(COUNTS, COUNTS, COUNTS);
        add("valid until the time of the vote")
                .policy(withKeys(CLEO, until(CLEO, voted)))
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, KEY_NOT_VALID);
        add("in the second period of a key")
                .policy(withKeys(CLEO, until(CLEO, Instant.EPOCH), from(CLEO, voted)))
                .approved(COUNTS, COUNTS, COUNTS);
        add("only another key is valid at the time of the vote")
                .policy(withKeys(CLEO, until(CLEO, voted), from("other", voted)))
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, KEY_NOT_VALID);
        add("the key of the missing approver has ended")
                .policy(requiringAll(withKeys(DAN, until(DAN, voted))))
                .unmet(Demand.SIGNATURES, COUNTS, COUNTS, COUNTS);
        add("the key of the missing approver ends in a second")
                .policy(requiringAll(withKeys(DAN, until(DAN, next))))
                .pending(Demand.SIGNATURES, COUNTS, COUNTS, COUNTS);
    }

    private void withdrawals() {
        chain.withdraw(BEN);
        add("withdrawn after the decision").pending(Demand.SIGNATURES, COUNTS, WITHDRAWN, COUNTS);
        chain.approve(DAN);
        add("a late vote makes up for a withdrawal").approved(COUNTS, WITHDRAWN, COUNTS, COUNTS);
        chain.send(CLEO, QuorumCalls.withdraw(CLEO, chain.topic, "she has left", Optional.empty()));
        add("withdrawn by an operator").unmet(Demand.SIGNATURES, COUNTS, WITHDRAWN, WITHDRAWN, COUNTS);

        chain.open("withdrawn");
        chain.approve(ANN, BEN);
        chain.withdraw(ANN);
        chain.approve(CLEO);
        add("withdrawn while the decision is open").pending(Demand.RESULT, WITHDRAWN, COUNTS, COUNTS);
    }

    private void lateVotes() {
        BlockTime deadline = chain.vectors.in(Duration.ofMinutes(1));
        chain.open("lenient", RELEASE, 1, Optional.of(deadline));
        chain.approve(ANN);
        add("the opener asked for one vote only").pending(Demand.SIGNATURES, COUNTS);
        add(
                        "a millisecond is left for late votes",
                        chain.forged().at(new BlockTime(deadline.millis() - 1)).receipt())
                .pending(Demand.SIGNATURES, COUNTS);
        add("no time is left for late votes", chain.forged().at(deadline).receipt())
                .unmet(Demand.SIGNATURES, COUNTS);
        chain.approve(BEN, CLEO);
        add("two late votes").approved(COUNTS, COUNTS, COUNTS);
    }

    private void endings() {
        BlockTime deadline = chain.vectors.in(Duration.ofMinutes(1));
        chain.open("cancelled", RELEASE, 4, Optional.of(deadline));
        chain.approve(ANN, BEN, CLEO);
        add("expired, and no block has closed it", chain.forged().at(deadline).receipt())
                .unmet(Demand.RESULT, COUNTS, COUNTS, COUNTS);
        chain.send(ANN, QuorumCalls.cancel(chain.topic));
        add("cancelled").unmet(Demand.RESULT, COUNTS, COUNTS, COUNTS);

        chain.open("split", RELEASE, 4, Optional.empty());
        chain.approve(ANN);
        chain.vote(BEN, REJECT, "");
        add("no consensus").unmet(Demand.RESULT, COUNTS, OTHER_VALUE);
    }

    private void validity() {
        BlockTime end = chain.vectors.in(Duration.ofMinutes(1));
        Instant instant = Instant.ofEpochMilli(end.millis());
        chain.open("limited", new Request("", "", List.of(APP), Optional.of(end)), 3, Optional.of(end));
        chain.approve(ANN, BEN, CLEO);
        add("the last millisecond of validity").now(instant.minusMillis(1)).approved(COUNTS, COUNTS, COUNTS);
        add("the end of validity").now(instant).unmet(Demand.VALIDITY, COUNTS, COUNTS, COUNTS);
        chain.vectors.ledger.pause(Duration.ofDays(8));
        chain.send(ANN, QuorumCalls.prune(chain.topic));
        add("pruned").unmet(Demand.SIGNED);
    }

    private void otherDecisions() {
        chain.open(
                "question",
                new Request("Which day?\nChoose one.", "", List.of(), Optional.empty()),
                3,
                Optional.empty());
        Stream.of(ANN, BEN, CLEO).forEach(voter -> chain.vote(voter, "Monday", ""));
        add("a request without subjects").value("Monday").subjects().approved(COUNTS, COUNTS, COUNTS);
        add("a subject that the request lacks").value("Monday").unmet(Demand.SUBJECT, COUNTS, COUNTS, COUNTS);

        chain.topic = "alice/unsigned";
        Policy ann = chain.policy(1, List.of(ANN));
        chain.send(ANN, QuorumCalls.open(chain.topic, ann.rules(chain.now(), Optional.empty())));
        chain.vectors.send(ANN, QuorumCalls.vote(ANN, chain.topic, APPROVE, Optional.empty()));
        add("an unsigned decision").policy(ann).subjects().unmet(Demand.SIGNED);
    }

    private void stolenKeys() {
        chain.open("decided-before-the-theft");
        chain.approve(ANN, BEN, CLEO);
        chain.open("theft");
        chain.approve(BEN, ANN);
        chain.send(ANN, InstanceKeyRules.revoke(ANN));
        chain.send(BEN, InstanceKeyRules.revokeAsStolen(BEN, Optional.empty()));
        chain.approve(CLEO);
        add("a stolen key does not complete an approval").pending(Demand.RESULT, WITHDRAWN, COUNTS, COUNTS);
        chain.approve(DAN);
        add("a key that was merely revoked still counts").approved(WITHDRAWN, COUNTS, COUNTS, COUNTS);
        chain.topic = "alice/decided-before-the-theft";
        add("revoked as stolen after the decision").pending(Demand.SIGNATURES, COUNTS, WITHDRAWN, COUNTS);
    }

    private void postQuantumKeys() {
        SignatureScheme scheme = VectorChain.scheme("ed25519+ml-dsa-65");
        VectorChain hybrid = VectorChain.ofScheme(out, "hybrid", scheme.id());
        Genesis genesis = hybrid.ledger.genesis;
        Signer operator = DevelopmentKeys.ALICE.operator().signer();
        Signer ann = scheme.signer(VectorChain.seed(ANN, scheme));
        PublicKey key = ann.publicKey();
        Policy policy = new Policy(
                genesis.chain(), List.of(List.of(new Approver(ANN, VoterKey.of(key)))), 1, 1, Optional.empty());
        VoteStatement statement = VoteStatement.vote(genesis.chain(), chain.topic, RELEASE, ANN, APPROVE, "");
        hybrid.send(
                operator,
                hybrid.ledger.registration(ANN, ann),
                QuorumCalls.open(chain.topic, policy.rules(chain.now(), Optional.empty()), Optional.of(RELEASE)),
                QuorumCalls.relay(statement, VoteSignature.sign(ann, statement)));
        Receipt receipt = hybrid.ledger.receipt("decision", chain.topic);
        String text = policy.toJson().toString();
        String address = key.address().toHex();

        add("the address of a post-quantum key", receipt)
                .genesis("hybrid")
                .policy(text)
                .approved(COUNTS);
        add("a whole post-quantum key", receipt)
                .genesis("hybrid")
                .policy(text.replace(address, key.toHex()))
                .approved(COUNTS);
        add("only the Ed25519 half of a hybrid key", receipt)
                .genesis("hybrid")
                .policy(text.replace(address, key.toHex().substring(0, 64)))
                .unmet(Demand.SIGNATURES, UNKNOWN_KEY);
        ByteString untagged = ByteString.copyFrom(ann.sign(statement.toBytes()).toBytes());
        Receipt forged = new ForgedState(genesis, receipt)
                .ballot(
                        ANN,
                        ballot -> ballot.getSignedBuilder()
                                .getSignatureBuilder()
                                .getPostQuantumBuilder()
                                .setSignature(untagged))
                .receipt();
        add("a post-quantum signature without the tag", forged)
                .genesis("hybrid")
                .policy(text)
                .unmet(Demand.SIGNATURES, BAD_SIGNATURE);
    }

    @SafeVarargs
    private Policy grouped(int minGroups, int perGroup, List<String>... groups) {
        List<List<Approver>> approvers = new ArrayList<>();
        for (List<String> group : groups) {
            approvers.add(group.stream()
                    .map(name -> new Approver(name, ApprovalChain.key(name)))
                    .toList());
        }
        return new Policy(chain.genesis.chain(), approvers, minGroups, perGroup, Optional.empty());
    }

    /** Three of the four, where one approver has these keys. */
    private Policy withKeys(String name, Approver.Key... keys) {
        List<List<Approver>> groups = new ArrayList<>(chain.policy(3, ALL).groups());
        groups.set(ALL.indexOf(name), List.of(new Approver(name, List.of(keys))));
        return new Policy(chain.genesis.chain(), groups, 3, 1, Optional.empty());
    }

    private static Policy requiringAll(Policy policy) {
        return new Policy(policy.chain(), policy.groups(), policy.groups().size(), 1, Optional.empty());
    }

    private static Approver.Key always(VoterKey key) {
        return new Approver.Key(key, Optional.empty(), Optional.empty());
    }

    private static Approver.Key from(String holder, Instant time) {
        return new Approver.Key(ApprovalChain.key(holder), Optional.of(time), Optional.empty());
    }

    private static Approver.Key until(String holder, Instant time) {
        return new Approver.Key(ApprovalChain.key(holder), Optional.empty(), Optional.of(time));
    }

    private PolicyCase add(String name) {
        return add(name, chain.receipt());
    }

    private PolicyCase add(String name, Receipt receipt) {
        return new PolicyCase(out, name, chain, receipt);
    }
}
