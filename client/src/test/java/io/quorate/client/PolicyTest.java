package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.receipt.ReceiptJson;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.client.Approval.Demand;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.LedgerQueries.DecisionView;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.CommitBallot;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.modules.quorum.QuorumOperation.PruneDecision;
import io.quorate.modules.quorum.QuorumOperation.RevealBallot;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** verifying.md, Policies: a receipt is an approval only if the policy's electors decided by the policy's rules. */
class PolicyTest {
    private static final String TOPIC = "alice/release-7";
    private static final String THREE = "'electors': ['alice/ann', 'alice/ben', 'alice/cleo'], 'quorum': 'majority'";
    private static final String GROUPS = "'groups': [['alice/ann', 'alice/ben'], ['alice/cleo']], 'quorum': 'groups'";
    private static final Bytes NONCE = Bytes.of(new byte[Commitment.NONCE_BYTES]);

    private final LedgerChain chain = new LedgerChain();

    @BeforeEach
    void registerTheElectors() {
        register(List.of("ann", "ben", "cleo", "ci"));
    }

    /** Each instance is one of Alice's, and has the key of its short name. */
    private void register(List<String> names) {
        send(chain.transaction(
                DevelopmentKeys.ALICE.operator().signer(),
                names.stream()
                        .map(name -> chain.registration(id(name), signer(name)))
                        .toArray(Operation[]::new)));
    }

    private static String id(String name) {
        return Names.complete(Optional.of("alice"), name);
    }

    private static Signer signer(String name) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    private static String key(String name) {
        return signer(name).publicKey().toHex();
    }

    private static String pin(String elector, String holder) {
        return "{'elector': '" + id(elector) + "', 'key': '" + key(holder) + "'}";
    }

    private void send(String sender, Operation... operations) {
        send(chain.transaction(signer(sender), operations));
    }

    private void send(Transaction... transactions) {
        assertThat(chain.block(transactions)).hasOnlyElementsOfType(TransactionResult.Ok.class);
    }

    private Policy policy(String members) {
        String json = "{'chain': '" + chain.genesis.chain().hash().toHex() + "', " + members + "}";
        return Policy.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private void open(String members) {
        send("ci", new OpenDecision(TOPIC, policy(members).rules(BallotRule.withoutDeadline())));
    }

    private static CastVote vote(String instance, String value) {
        return new CastVote(id(instance), TOPIC, value, Optional.empty());
    }

    /** Casts votes such as {@code ann=approve ben=reject}, each with its elector's key. */
    private void votes(String votes) {
        for (String each : votes.split(" ", -1)) {
            String[] parts = each.split("=", -1);
            send(parts[0], vote(parts[0], parts[1]));
        }
    }

    private Receipt receipt() {
        return chain.receipt("decision", TOPIC);
    }

    private Approval check(String members, Receipt receipt) {
        return new PolicyVerifier(chain.genesis, policy(members)).verify(ReceiptJson.write(receipt), TOPIC, "approve");
    }

    private DecisionView approved(String members, Receipt receipt) {
        Approval approval = check(members, receipt);
        assertThat(approval).isInstanceOf(Approval.Approved.class);
        return ((Approval.Approved) approval).decision();
    }

    private Demand unmet(String members, Receipt receipt) {
        Approval approval = check(members, receipt);
        assertThat(approval).isInstanceOf(Approval.NotMet.class);
        return ((Approval.NotMet) approval).demand();
    }

    private Check refused(String members, Receipt receipt) {
        Approval approval = check(members, receipt);
        assertThat(approval).isInstanceOf(Approval.Unproven.class);
        return ((Approval.Unproven) approval).refusal().check();
    }

    /** Anybody can compute the seal of a forgery. */
    private static Receipt with(Receipt receipt, List<Receipt.Entry> parts) {
        Receipt.Entry claim = ((Receipt.Entry) receipt.claim()).withParts(parts);
        Receipt unsealed = new Receipt(receipt.checkpoint(), receipt.steps(), receipt.descent(), claim, Hash.ZERO);
        return unsealed.sealed(StoredForms.seal(unsealed));
    }

    private static List<Receipt.Entry> parts(Receipt receipt) {
        return ((Receipt.Entry) receipt.claim()).parts();
    }

    @Test
    void anApprovalProvesOpenerElectorsAndEveryVoteWithItsKey() {
        open(THREE);
        votes("ann=approve ben=reject");
        assertThat(unmet(THREE, receipt())).isEqualTo(Demand.CLOSED);
        votes("cleo=approve");

        DecisionView decision = approved(THREE, receipt());

        assertThat(decision.opening().opener()).isEqualTo(signer("ci").publicKey());
        assertThat(decision.electors())
                .extracting(Elector::instance)
                .containsExactly("alice/ann", "alice/ben", "alice/cleo");
        assertThat(decision.votes()).extracting(Ballot::value).containsExactly("approve", "reject", "approve");
        assertThat(decision.votes())
                .extracting(vote -> vote.key().toHex())
                .containsExactly(key("ann"), key("ben"), key("cleo"));
    }

    @Test
    void aMajorityOfOtherInstancesApprovesNothing() {
        register(List.of("x", "y", "z"));
        open("'electors': ['alice/x', 'alice/y', 'alice/z'], 'quorum': 'majority'");
        votes("x=approve y=approve");

        assertThat(unmet(THREE, receipt())).isEqualTo(Demand.ELECTORS);
    }

    @Test
    void anElectorCannotApproveAloneWithATotalOfOne() {
        send("ann", new CastVote(id("ann"), TOPIC, "approve", Optional.of(1)));

        assertThat(unmet(THREE, receipt())).isEqualTo(Demand.ELECTORS);
    }

    @Test
    void aPluralityOfTheRightElectorsIsNoApproval() {
        send(
                "ci",
                new OpenDecision(
                        TOPIC,
                        new DecisionRules(
                                policy(THREE).electorate(),
                                QuorumKind.PLURALITY,
                                Weighting.EQUAL,
                                BallotRule.withoutDeadline())));
        votes("ann=approve ben=reject");

        assertThat(unmet(THREE, receipt())).isEqualTo(Demand.RULE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'electors': ['alice/ann', 'alice/ben'], 'quorum': 'majority' | ELECTORS
            'electors': ['alice/ann', 'alice/ben', 'alice/cleo', 'alice/dan'], 'quorum': 'majority' | ELECTORS
            'groups': [['alice/ann', 'alice/ben', 'alice/cleo']], 'quorum': 'groups', 'perGroup': 2 | ELECTORS
            'electors': ['alice/ann', 'alice/ben', 'alice/cleo'], 'quorum': 'supermajority' | RULE
            'electors': ['alice/ann', 'alice/ben', 'alice/cleo'], 'quorum': 'majority', 'weighting': 'stake' | RULE
            """)
    void electorsAndRulesMustBeExactlyThePolicys(String other, Demand demand) {
        open(THREE);
        votes("ann=approve ben=approve");

        assertThat(unmet(other, receipt())).isEqualTo(demand);
    }

    @Test
    void groupsNeedThePolicysPartitionAndThresholds() {
        open(GROUPS + ", 'minGroups': 1");
        votes("ann=approve");

        approved(
                "'groups': [['alice/cleo'], ['alice/ben', 'alice/ann']], 'quorum': 'groups', 'minGroups': 1",
                receipt());
        assertThat(unmet(GROUPS, receipt())).isEqualTo(Demand.ELECTORS);
        assertThat(unmet(
                        "'groups': [['alice/ann'], ['alice/ben', 'alice/cleo']], 'quorum': 'groups', 'minGroups': 1",
                        receipt()))
                .isEqualTo(Demand.ELECTORS);
    }

    @Test
    void theCallerNamesTopicAndValue() {
        assertThat(unmet(THREE, receipt())).as("no such decision").isEqualTo(Demand.TOPIC);
        send("ci", new OpenDecision("alice/lunch", policy(THREE).rules(BallotRule.withoutDeadline())));
        for (String name : List.of("ann", "ben")) {
            send(name, new CastVote(id(name), "alice/lunch", "approve", Optional.empty()));
        }
        open(THREE);
        votes("ann=reject ben=reject");

        assertThat(unmet(THREE, chain.receipt("decision", "alice/lunch"))).isEqualTo(Demand.TOPIC);
        assertThat(unmet(THREE, chain.receipt("quorum/decisions", TOPIC)))
                .as("the record without its votes")
                .isEqualTo(Demand.TOPIC);
        assertThat(unmet(THREE, receipt())).isEqualTo(Demand.RESULT);
    }

    @Test
    void aPolicyMayNameTheOpener() {
        open(THREE);
        votes("ann=approve ben=approve");

        approved(THREE + ", 'opener': '" + key("ci") + "'", receipt());
        assertThat(unmet(THREE + ", 'opener': '" + key("ann") + "'", receipt())).isEqualTo(Demand.OPENER);
    }

    @Test
    void votesForTheResultNeedAPinnedKey() {
        open(THREE);
        votes("ann=approve ben=reject cleo=approve");

        approved(THREE + ", 'keys': [" + pin("ann", "former") + ", " + pin("ann", "ann") + "]", receipt());
        approved(THREE + ", 'keys': [" + pin("ben", "other") + "]", receipt());
        assertThat(unmet(THREE + ", 'keys': [" + pin("ann", "ann") + ", " + pin("cleo", "ann") + "]", receipt()))
                .isEqualTo(Demand.KEYS);
    }

    @Test
    void aMemberThatGivesItsElectorANewKeyPassesOnlyAPolicyWithoutKeys() {
        Signer alice = DevelopmentKeys.ALICE.operator().signer();
        String topic = "alice/release-8";
        String open = "'electors': ['alice/ann'], 'quorum': 'majority'";
        String pinned = open + ", 'keys': [" + pin("alice/ann", "real") + "]";
        for (String holder : List.of("real", "impostor")) {
            send(chain.transaction(
                    alice, KeyPossession.registerInstance("alice/ann", signer(holder), alice.publicKey(), List.of())));
        }
        send(chain.transaction(alice, new OpenDecision(topic, policy(open).rules(BallotRule.withoutDeadline()))));
        send("impostor", new CastVote("alice/ann", topic, "approve", Optional.empty()));
        // Handing the name back does not hide who voted.
        send(chain.transaction(
                alice, KeyPossession.registerInstance("alice/ann", signer("later"), alice.publicKey(), List.of())));
        Receipt receipt = chain.receipt("decision", topic);
        PolicyVerifier trusting = new PolicyVerifier(chain.genesis, policy(open));

        assertThat(trusting.verify(receipt, topic, "approve")).isInstanceOf(Approval.Approved.class);
        assertThat(unmet(open, receipt)).as("another topic").isEqualTo(Demand.TOPIC);
        assertThat(new PolicyVerifier(chain.genesis, policy(pinned)).verify(receipt, topic, "approve"))
                .isInstanceOfSatisfying(
                        Approval.NotMet.class,
                        unmet -> assertThat(unmet.reason()).contains(key("impostor")));
    }

    @Test
    void aPrunedDecisionMeetsOnlyAPolicyWithoutKeysAndNeverOpensAgain() {
        String pinned = THREE + ", 'keys': [" + pin("ann", "ann") + "]";
        open(THREE);
        votes("ann=approve ben=approve");
        Receipt earlier = receipt();
        chain.pause(Duration.ofDays(8));
        send("ci", new PruneDecision(TOPIC));

        assertThat(approved(THREE, receipt()).votes()).isEmpty();
        assertThat(unmet(GROUPS, receipt())).isEqualTo(Demand.ELECTORS);
        assertThat(unmet(pinned, receipt())).isEqualTo(Demand.KEYS);
        assertThat(refused(pinned, with(receipt(), parts(earlier)))).isEqualTo(Check.PARTS);
        approved(pinned, earlier);
        assertThat(chain.block(chain.transaction(signer("ann"), vote("ann", "reject"))))
                .hasOnlyElementsOfType(TransactionResult.Failed.class);
    }

    @Test
    void aDecisionThatExpiredIsNoApproval() {
        BlockTime deadline = receipt().proven().time().plus(Duration.ofSeconds(10));
        send("ci", new OpenDecision(TOPIC, policy(THREE).rules(new BallotRule.Open(Optional.of(deadline)))));
        votes("ann=approve");
        chain.endEpoch();

        assertThat(unmet(THREE, receipt())).isEqualTo(Demand.RESULT);
    }

    @Test
    void aSecretBallotApprovesOnlyOnceItIsTallied() {
        BlockTime commits = receipt().proven().time().plus(Duration.ofSeconds(10));
        send(
                "ci",
                new OpenDecision(
                        TOPIC,
                        policy(THREE).rules(new BallotRule.Secret(commits, commits.plus(Duration.ofMinutes(1))))));
        for (String name : List.of("ann", "ben", "cleo")) {
            send(
                    name,
                    new CommitBallot(
                            id(name), TOPIC, Commitment.of(chain.genesis.chain(), TOPIC, id(name), "approve", NONCE)));
        }
        chain.endEpoch();
        for (String name : List.of("ben", "ann")) {
            send(name, new RevealBallot(id(name), TOPIC, "approve", NONCE));
        }
        assertThat(unmet(THREE, receipt())).isEqualTo(Demand.CLOSED);
        chain.pause(Duration.ofMinutes(1));

        DecisionView decision = approved(THREE + ", 'keys': [" + pin("ann", "ann") + "]", receipt());

        assertThat(decision.votes()).extracting(Ballot::instance).containsExactly("alice/ann", "alice/ben");
        assertThat(decision.sealedBallots()).hasSize(3);
        assertThat(unmet(THREE + ", 'keys': [" + pin("ben", "other") + "]", receipt()))
                .isEqualTo(Demand.KEYS);
    }

    @Test
    void noPartCanBeOmittedRepeatedOrReordered() {
        open(THREE);
        votes("ann=approve ben=reject cleo=approve");
        Receipt receipt = receipt();
        List<Receipt.Entry> parts = parts(receipt);

        approved(THREE, with(receipt, parts));
        for (String order : List.of("", "0", "123", "023", "013", "012", "0132", "01233")) {
            List<Receipt.Entry> chosen =
                    order.chars().mapToObj(digit -> parts.get(digit - '0')).toList();
            assertThat(refused(THREE, with(receipt, chosen))).as(order).isEqualTo(Check.PARTS);
        }
    }

    @Test
    void aVoteCannotBeChangedOrTakenFromAnotherDecision() throws Exception {
        send("ann", new CastVote(id("ann"), "alice/lunch", "approve", Optional.empty()));
        open(THREE);
        votes("ann=reject");
        Receipt receipt = receipt();
        Receipt.Entry electors = parts(receipt).get(0);
        Receipt.Entry own = parts(receipt).get(1);
        Receipt.Entry foreign = parts(chain.receipt("decision", "alice/lunch")).get(0);
        byte[] changed = QuorumProto.Ballot.parseFrom(own.value().orElseThrow()).toBuilder()
                .setValue("approve")
                .build()
                .toByteArray();

        assertThat(refused(THREE, with(receipt, List.of(electors, foreign)))).isEqualTo(Check.PARTS);
        for (Receipt.Entry forged : List.of(
                new Receipt.Entry(own.kind(), own.name(), foreign.value(), foreign.proof()),
                new Receipt.Entry(own.kind(), own.name(), Optional.of(changed), own.proof()))) {
            assertThat(refused(THREE, with(receipt, List.of(electors, forged)))).isEqualTo(Check.PROOF);
        }
    }

    @Test
    void aReceiptMustLeadFromThePolicysTrustedBlock() {
        Pin early = Pin.of(receipt().proven());
        String trusting = THREE + ", 'trusted': '" + early + "'";
        open(THREE);
        votes("ann=approve ben=approve");

        assertThat(refused(trusting, receipt())).isEqualTo(Check.CHECKPOINT);
        approved(trusting, chain.receipt("decision", TOPIC, Optional.of(early.height())));
    }

    @Test
    void aPolicyIsForOneChain() {
        LedgerChain other = new LedgerChain(DevelopmentKeys.ALICE);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new PolicyVerifier(other.genesis, policy(THREE)))
                .withMessageContaining("is for chain");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'electors': ['alice/a'], 'quorum': 'plurality' | quorum
            'electors': ['alice/a'] | quorum: is missing
            'quorum': 'majority' | either electors or groups
            'electors': ['alice/a'], 'groups': [['alice/a']], 'quorum': 'groups' | either electors or groups
            'electors': ['alice/a', 'alice/a'], 'quorum': 'majority' | twice
            'electors': ['a'], 'quorum': 'majority' | full name
            'electors': ['alice/a,b'], 'quorum': 'majority' | instance id
            'electors': ['alice/a'], 'quorum': 'majority', 'minGroups': 1 | require groups
            'groups': [['alice/a']], 'quorum': 'majority' | groups need the quorum
            'electors': ['alice/a'], 'quorum': 'majority', 'key': [] | unknown key
            'electors': ['alice/a'], 'quorum': 'majority', 'trusted': '7' | HEIGHT:ID
            'electors': ['alice/a'], 'quorum': 'majority', 'quorum': 'majority' | invalid JSON
            """)
    void aMalformedPolicyIsRefusedWithItsReason(String members, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> policy(members)).withMessageContaining(reason);
    }

    @Test
    void aKeyForAMisspeltElectorIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> policy(THREE + ", 'keys': [" + pin("anne", "ann") + "]"))
                .withMessageContaining("not an elector");
    }

    /** Otherwise electors could vote so that no receipt exists. */
    @Test
    @Tag("full")
    void theLargestDecisionHasAReceipt() {
        List<String> ids = IntStream.range(0, Electorate.MAX_SIZE)
                .mapToObj(number -> "alice/i" + number)
                .toList();
        for (int from = 0; from < ids.size(); from += 100) {
            register(ids.subList(from, from + 100));
        }
        Policy policy = new Policy(
                chain.genesis.chain(),
                new Electorate.Listed(ids),
                QuorumKind.MAJORITY,
                Weighting.EQUAL,
                Optional.empty(),
                List.of(),
                Optional.empty());
        send("ci", new OpenDecision(TOPIC, policy.rules(BallotRule.withoutDeadline())));
        String yes = "y".repeat(QuorumOperation.MAX_VOTE_BYTES);
        String no = "n".repeat(QuorumOperation.MAX_VOTE_BYTES);
        for (int from = 0; from < ids.size(); from += 10) {
            send(IntStream.range(from, from + 10)
                    .mapToObj(at -> chain.transaction(signer(ids.get(at)), vote(ids.get(at), at < 499 ? no : yes)))
                    .toArray(Transaction[]::new));
        }
        Receipt receipt = receipt();
        PolicyVerifier verifier = new PolicyVerifier(chain.genesis, policy);

        assertThat(parts(receipt)).hasSize(1 + Electorate.MAX_SIZE);
        assertThat(verifier.verify(ReceiptJson.write(receipt), TOPIC, yes)).isInstanceOf(Approval.Approved.class);
        assertThat(verifier.verify(StoredForms.encode(receipt), TOPIC, yes)).isInstanceOf(Approval.Approved.class);
    }
}
