package io.quorate.client;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.CommitBallot;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.modules.quorum.QuorumOperation.PruneDecision;
import io.quorate.modules.quorum.QuorumOperation.RevealBallot;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Policies that are met, unmet in each clause, and invalid. */
final class PolicyVectors {
    private static final String THREE = "'electors':['dave/cleo','dave/ann','dave/Zoe'],'quorum':'majority'";
    private static final String GROUPS = "'groups':[['dave/cleo'],['dave/ann','dave/Zoe']],'quorum':'groups'";
    private static final List<String> ELECTORS = List.of("ann", "Zoe", "cleo");
    private static final int HEADER_TIME_OFFSET = 88;

    private final VectorFiles out;
    private VectorChain chain;
    private String topic = "dave/release";

    PolicyVectors(VectorFiles out) {
        this.out = out;
        this.chain = VectorChain.basic(out);
    }

    void generate() {
        chain.ledger.admit(0, DAVE);
        chain.register(DAVE, "ann", "Zoe", "cleo", "ci");
        invalidPolicies();
        majority();
        otherRules();
        deadlines();
        weights();
        longKeys();
    }

    private void invalidPolicies() {
        new TreeMap<>(Map.of(
                        "a plurality", THREE.replace("majority", "plurality"),
                        "an elector twice", THREE.replace("cleo", "ann"),
                        "a malformed name", THREE.replace("cleo", "a b"),
                        "an unknown member", THREE + ",'key':[]",
                        "a member twice", THREE + ",'quorum':'majority'",
                        "a key of no elector", THREE + keys("anne", "ann"),
                        "a threshold without groups", THREE + ",'minGroups':1",
                        "a threshold above the smallest group", GROUPS + ",'perGroup':2",
                        "weighted groups", GROUPS + ",'weighting':'stake'",
                        "a malformed pin", THREE + ",'trusted':'7'"))
                .forEach((name, policy) -> add(name, policy, "invalid-policy"));
        add("a policy of another chain", THREE, "invalid-policy").put("genesis", "defaults");
    }

    private void majority() {
        Pin early = Pin.of(chain.ledger.top().header());
        unmet("no such decision", THREE, "topic");
        open("release", THREE, BallotRule.withoutDeadline());
        vote("ann", "approve");
        vote("Zoe", "reject");
        unmet("still open", THREE, "closed");
        vote("cleo", "approve");
        add("a majority", THREE, "approved");
        unmet("another topic", THREE, "topic").put("topic", "dave/release-2");
        add("the decision without its parts", THREE, "unmet", chain.ledger.receipt("quorum/decisions", topic))
                .put("check", "topic");
        unmet("fewer electors", THREE.replace(",'dave/Zoe'", ""), "electors");
        unmet("another quorum", THREE.replace("majority", "supermajority"), "rule");
        unmet("another weighting", THREE + ",'weighting':'stake'", "rule");
        add("the opener, in upper case", THREE + ",'opener':'" + key("ci").toUpperCase(Locale.ROOT) + "'", "approved");
        unmet("another opener", THREE + ",'opener':'" + key("ann") + "'", "opener");
        unmet("another result", THREE, "result").put("value", "reject");
        add("one of an elector's keys", THREE + keys("ann", "former", "ann"), "approved");
        add("a wrong key voted against", THREE + keys("Zoe", "other"), "approved");
        unmet("a wrong key voted for", THREE + keys("cleo", "ann"), "keys");
        String trusting = THREE + ",'trusted':'" + early + "'";
        add(
                "from the trusted block",
                trusting,
                "approved",
                chain.ledger.receipt("decision", topic, Optional.of(early.height())));
        add("without the trusted block", trusting, "refused").put("check", "checkpoint");
        chain.ledger.pause(Duration.ofDays(8));
        chain.send("ci", new PruneDecision(topic));
        add("pruned", THREE, "approved");
        unmet("pruned, with keys", THREE + keys("ann", "ann"), "keys");
    }

    private void otherRules() {
        open("groups", GROUPS, BallotRule.withoutDeadline());
        vote("ann", "approve");
        vote("cleo", "approve");
        add("all groups", GROUPS, "approved");
        add(
                "all groups, with the defaults written out",
                GROUPS + ",'minGroups':2,'perGroup':1,'weighting':'equal'",
                "approved");
        unmet("another threshold", GROUPS + ",'minGroups':1", "electors");
        unmet("another partition", "'groups':[['dave/cleo','dave/ann'],['dave/Zoe']],'quorum':'groups'", "electors");
        open("split", THREE, BallotRule.withoutDeadline());
        ELECTORS.forEach(name -> vote(name, name.equals("ann") ? "approve" : name));
        unmet("no consensus", THREE, "result");
        topic = "dave/alone";
        chain.send("ann", new CastVote("dave/ann", topic, "approve", Optional.of(1)));
        unmet("no list of electors", "'electors':['dave/ann'],'quorum':'majority'", "electors");
    }

    private void deadlines() {
        String policy = THREE.replace("majority", "supermajority");
        BlockTime end = chain.in(Duration.ofMinutes(1));
        Bytes nonce = Bytes.of(new byte[Commitment.NONCE_BYTES]);
        open("secret", policy, new BallotRule.Secret(chain.in(Duration.ofSeconds(10)), end));
        ELECTORS.forEach(name -> chain.send(
                name,
                new CommitBallot(
                        "dave/" + name,
                        topic,
                        Commitment.of(chain.ledger.genesis.chain(), topic, "dave/" + name, "approve", nonce))));
        unmet("committing", policy, "closed");
        chain.ledger.endEpoch();
        chain.send("ann", new RevealBallot("dave/ann", topic, "approve", nonce));
        add("expired, and no block has closed it", policy, "unmet", at(end.millis()))
                .put("check", "result");
        chain.send("Zoe", new RevealBallot("dave/Zoe", topic, "approve", nonce));
        add("a millisecond before the deadline", policy, "unmet", at(end.millis() - 1))
                .put("check", "closed");
        add("decided at the deadline, and no block has closed it", policy, "approved", at(end.millis()));
        chain.ledger.pause(Duration.ofMinutes(1));
        add("a wrong key committed, and never revealed", policy + keys("cleo", "other"), "approved");
    }

    /** Dave has no stake, and Alice has. */
    private void weights() {
        String policy = "'electors':['dave/ann','dave/Zoe','alice/staked'],'quorum':'majority','weighting':'stake'";
        chain.register(ALICE, "staked");
        open("weighted", policy, BallotRule.withoutDeadline());
        vote("ann", "approve");
        vote("Zoe", "approve");
        unmet("only electors without weight have voted", policy, "closed");
        chain.send("staked", new CastVote("alice/staked", topic, "approve", Optional.empty()));
        add("the only elector with weight has voted", policy, "approved");
        add("a wrong key voted for, without weight", policy + keys("ann", "other"), "approved");
        unmet("a wrong key voted for, with weight", policy + keys("alice/staked", "other"), "keys");
    }

    /** The present state under a later header, as when more deadlines pass than one block handles. */
    private Receipt at(long millis) {
        Receipt now = chain.ledger.receipt("decision", topic);
        BlockHeader later = BlockHeader.fromBytes(ByteBuffer.wrap(now.proven().toBytes())
                .putLong(HEADER_TIME_OFFSET, millis)
                .array());
        return VectorChain.sealed(List.of(chain.finalized(later, now.last().set(), 0, 1)), List.of(), now.claim());
    }

    private void longKeys() {
        SignatureScheme scheme = VectorChain.scheme("ed25519+ml-dsa-65");
        chain = VectorChain.ofScheme(out, "hybrid", scheme.id());
        topic = "alice/release";
        String policy = "'electors':['alice/qa'],'quorum':'majority'";
        Signer alice = ALICE.operator().signer();
        Signer qa = scheme.signer(VectorChain.seed("qa", scheme));
        chain.send(alice, KeyPossession.registerInstance("alice/qa", qa, alice.publicKey(), List.of()));
        chain.send(alice, opening(policy, BallotRule.withoutDeadline()));
        chain.send(qa, new CastVote("alice/qa", topic, "approve", Optional.empty()));
        String pinned = policy + ",'keys':[{'elector':'alice/qa','key':'";
        add("a long key", pinned + qa.publicKey().toHex() + "'}]", "approved");
        add("the address of a long key", pinned + qa.publicKey().address().toHex() + "'}]", "approved");
        add("a name without its member", policy.replace("alice/", ""), "invalid-policy");
    }

    private void open(String next, String policy, BallotRule ballot) {
        topic = "dave/" + next;
        chain.send("ci", opening(policy, ballot));
    }

    private Operation opening(String policy, BallotRule ballot) {
        return new OpenDecision(
                topic, Policy.parse(file(policy).getBytes(UTF_8)).rules(ballot));
    }

    private void vote(String elector, String value) {
        chain.send(elector, new CastVote("dave/" + elector, topic, value, Optional.empty()));
    }

    private static String key(String holder) {
        return VectorChain.signer(holder).publicKey().toHex();
    }

    private static String keys(String elector, String... holders) {
        return Stream.of(holders)
                .map(holder -> "{'elector':'" + Names.complete(Optional.of("dave"), elector) + "','key':'" + key(holder)
                        + "'}")
                .collect(Collectors.joining(",", ",'keys':[", "]"));
    }

    private String file(String policy) {
        return ("{'chain':'" + chain.ledger.genesis.chain().hash().toHex() + "'," + policy + "}").replace('\'', '"');
    }

    private ObjectNode unmet(String name, String policy, String check) {
        return add(name, policy, "unmet").put("check", check);
    }

    private ObjectNode add(String name, String policy, String verdict) {
        return add(name, policy, verdict, chain.ledger.receipt("decision", topic));
    }

    private ObjectNode add(String name, String policy, String verdict, Receipt receipt) {
        return out.add("policies", name)
                .put("genesis", chain.name)
                .put("policy", file(policy))
                .put("topic", topic)
                .put("value", "approve")
                .put("receiptHex", VectorFiles.hex(StoredForms.encode(receipt)))
                .put("verdict", verdict);
    }
}
