package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.api.version.BuildInfo;
import io.quorate.apps.approvals.node.ApprovalFixture;
import io.quorate.apps.approvals.node.TestPolicy;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.client.FirstModules;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares the OpenRPC document, and answers of each method, with golden files. An answer must have all that was recorded, in
 * the same order and form, and may have more. After an addition to the document, record it with {@code -Dgolden.write=true}.
 */
class GoldenAnswersTest {
    private static final Path DIRECTORY = Path.of("src", "test", "resources", "rpc");
    private static final long START = 1_900_000_000_000L;

    /** Hashes, keys and longer bytes: many are random. */
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{64,}");

    /** A proof's siblings, and the other leaf where a key would be. Both depend on random keys. */
    private static final Pattern SIBLINGS = Pattern.compile("\"siblings\":\\[[^]]*](,\"other\":\\{[^}]*})?");

    private static final String BUILD =
            "\"version\":\"" + BuildInfo.CURRENT.version() + "\",\"commit\":\"" + BuildInfo.CURRENT.commit() + "\"";

    private static final String PEER = "12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp";

    @TempDir
    Path directory;

    private final AtomicLong millis = new AtomicLong(START);
    private final StringBuilder transcript = new StringBuilder();
    private final Map<String, String> names = new LinkedHashMap<>();
    private RpcHarness rpc;

    @BeforeEach
    void start() {
        FakeNode node = new FakeNode()
                .withModules(FirstModules.of(Applications.modules()))
                .withClock(() -> Instant.ofEpochMilli(millis.get()));
        // Long enough on a busy machine, as no answer may depend on time.
        RpcConfig config = RpcHarness.defaults().withCalls(RpcHarness.withFinalityTimeout(Duration.ofMinutes(1)));
        rpc = new RpcHarness(directory, config, node).withLedger();
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    private static String golden(String name, String now) throws IOException {
        Path file = DIRECTORY.resolve(name);
        if (Boolean.getBoolean("golden.write")) {
            Files.createDirectories(DIRECTORY);
            Files.writeString(file, now);
        }
        return Files.readString(file);
    }

    /** Compared as JSON: the order of an object's members has no meaning here. */
    @Test
    void theDocumentIsAsRecorded() throws IOException {
        JsonNode document = rpc.result("rpc.discover", "[]");
        String lines = document.toString().replaceAll("(\\{\"name\":\"[a-zA-Z_.]+\",\"summary\")", "\n$1") + "\n";
        JsonNode recorded = RpcHarness.parse(golden("openrpc.json", lines));
        for (int i = 0; i < recorded.get("methods").size(); i++) {
            assertThat(document.at("/methods/" + i)).isEqualTo(recorded.at("/methods/" + i));
        }
        assertThat(document).isEqualTo(recorded);
    }

    /** Calls a method, and notes the answer. Each different hash gets a number, as many are random. */
    private String call(String method, String params) {
        millis.addAndGet(1_000);
        String quoted = params.replace('\'', '"');
        String answer = rpc.post(
                        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":" + quoted + "}")
                .body();
        // Since 0.5.0, every snapshot names its chain. Apart from that, the answers are those that were recorded
        // before.
        assertThat(answer).doesNotContainPattern("\"asOf\":\\{[^}]*\"stale\":\\w+}");
        String recorded = answer.replaceAll("(\"stale\":\\w+),\"chainId\":\"" + FakeNode.CHAIN + "\"", "$1");
        String line =
                method + " " + params + "\n    " + SIBLINGS.matcher(recorded).replaceAll("\"siblings\":[]") + "\n";
        transcript.append(HEX.matcher(line.replace(BUILD, "<this build>"))
                .replaceAll(found -> names.computeIfAbsent(
                        found.group(), hex -> "<" + hex.length() / 2 + " bytes, " + (names.size() + 1) + ">")));
        return answer;
    }

    private String textOf(String method, String params, String pointer) {
        return RpcHarness.parse(call(method, params)).at("/result" + pointer).asString();
    }

    private String signed(Operation... operations) {
        Signer signer = DevelopmentKeys.CHARLIE.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                FakeNode.CHAIN,
                signer.publicKey(),
                new Transaction.Salt(1, 2),
                new BlockTime(millis.get() + 300_000),
                Stream.of(operations).map(Operation::encode).toList());
        return HexFormat.of()
                .formatHex(draft.signed(signer.sign(draft.signingBytes())).bytes());
    }

    private static Vote vote(int block) {
        VoteSubject subject =
                VoteSubject.finalize(Round.of(1, 1), View.ZERO, new BlockId(Sha256.hash(new byte[] {(byte) block})));
        Signer signer = DevelopmentKeys.BOB.consensus().signer();
        return new Vote(subject, new ValidatorIndex(1), signer.sign(SigningBytes.of(FakeNode.CHAIN, subject)));
    }

    @Test
    void theAnswersAreAsRecorded() throws IOException {
        FakeNode.Behaviour executing = rpc.node.behaviour();
        votes();
        decisions();
        transactionsAndValues();
        chain();
        governance();
        lists();
        approvals();
        consensus();
        operator();
        history();
        rpc.node.becomeHealthy();
        rpc.node.behave(executing);
        store();
        List<String> recorded = lines(Files.readString(DIRECTORY.resolve("answers.txt")));
        List<String> lines = lines(transcript.toString());
        assertThat(lines).hasSameSizeAs(recorded);
        for (int i = 0; i < lines.size(); i += 2) {
            assertThat(lines.get(i)).isEqualTo(recorded.get(i));
            JsonNode expected = answer(recorded.get(i + 1));
            JsonNode actual = answer(lines.get(i + 1));
            removeAdditions(actual, expected);
            assertThat(actual.toString()).as(lines.get(i)).isEqualTo(expected.toString());
        }
    }

    /** Each call, followed by its answer. */
    private static List<String> lines(String transcript) {
        return transcript.lines().filter(line -> !line.isBlank()).toList();
    }

    /** The words of findings and of their summary are for people, and may change in any release (compatibility.md). */
    private static JsonNode answer(String line) {
        JsonNode answer = RpcHarness.parse(line.replace("<this build>", "\"build\":true"));
        answer.at("/result/findings")
                .forEach(finding ->
                        ((ObjectNode) finding).put("text", finding.has("text")).put("remedy", finding.has("remedy")));
        if (answer.at("/result") instanceof ObjectNode health && health.has("findings")) {
            health.put("summary", health.has("summary"));
        }
        return answer;
    }

    /** A release may add members to an object, and findings to their list. */
    private static void removeAdditions(JsonNode actual, JsonNode recorded) {
        if (actual instanceof ObjectNode object) {
            object.retain(recorded.propertyStream().map(Map.Entry::getKey).toList());
            if (object.path("findings") instanceof ArrayNode findings) {
                List<String> codes = recorded.path("findings").findValuesAsString("code");
                findings.removeIf(
                        finding -> !codes.contains(finding.path("code").asString()));
            }
            object.forEachEntry((name, value) -> removeAdditions(value, recorded.path(name)));
        }
        for (int i = 0; actual.isArray() && i < Math.min(actual.size(), recorded.size()); i++) {
            removeAdditions(actual.get(i), recorded.get(i));
        }
    }

    private void store() {
        call("kv.list", "{'limit':1}");
        call("kv.put", "{'key':'k','valueHex':'ff','ifValue':'w'}");
        call("kv.delete", "['k']");
        call("kv.watch", "{'prefix':'k','fromHeight':" + (rpc.node.durable().number() - 1) + "}");
    }

    private void votes() {
        for (String instance : new String[] {"a", "b", "c"}) {
            call("system.register", "['" + instance + "']");
        }
        call("system.register", "['a']");
        call("system.quorum.vote", "['a','lunch','soup',3]");
        call("system.quorum.vote", "['a','lunch','soup']");
        call("system.quorum.vote", "['b','lunch','soup']");
        call("system.quorum.vote", "['nobody','lunch','soup']");
        call(
                "system.batch.process",
                "[[{'instanceId':'a','decision':'tea','value':'green','totalInstances':2},"
                        + "{'instanceId':'nobody','decision':'tea','value':'green'},"
                        + "{'instanceId':'a','decision':'tea','value':'black'},"
                        + "{'instanceId':'no spaces','decision':'tea','value':'black'},"
                        + "{'instanceId':'b','decision':'tea','value':'green'}]]");
        call("system.get_state", "{'decision':'lunch','instanceId':'b'}");
        call("system.get_state", "{'decision':'lunch','limit':1}");
        call("system.get_state", "{'instanceId':'c'}");
        call("system.get_state", "[]");
        call("system.get_state", "['none']");
    }

    private void decisions() {
        call("system.quorum.open", "{'decision':'listed','instances':['a','b'],'quorum':'supermajority'}");
        call("system.quorum.open", "{'decision':'dated','deadlineMillis':" + (START + 60_000) + "}");
        call(
                "system.quorum.open",
                "{'decision':'hidden','ballot':'secret','totalInstances':2,'commitDeadlineMillis':" + (START + 60_000)
                        + ",'revealDeadlineMillis':" + (START + 600_000) + "}");
        byte[] nonce = new byte[Commitment.NONCE_BYTES];
        String commitment = Commitment.of(FakeNode.CHAIN, "hidden", "alice/a", "red", Bytes.of(nonce))
                .toHex();
        call("system.quorum.commit", "['a','hidden','" + commitment + "']");
        String reveal = "['a','hidden','red','" + HexFormat.of().formatHex(nonce) + "']";
        call("system.quorum.reveal", reveal);
        rpc.node.pass(Duration.ofSeconds(61));
        call("system.quorum.reveal", reveal);
        call("system.get_state", "{'limit':3}");
        call("system.get_state", "['dated']");
    }

    private void lists() {
        call("system.register", "['ann']");
        call("system.revoke", "['ann']");
        call("system.quorum.list", "{'limit':1}");
        call("system.quorum.list", "{'status':'DECIDED'}");
        call("system.instances", "{'member':'alice','after':'alice/a'}");
    }

    private void approvals() {
        TestPolicy policy =
                new TestPolicy(FakeNode.CHAIN, "alice/releases", ApprovalFixture.MEMBERS, Instant.ofEpochMilli(START));
        Opening first = policy.request("v1");
        Opening second = policy.request("ci", "v1", 2);
        Opening amendment = policy.amendment("all-three", next -> next.setAmendmentGroups(3));
        call("approvals.send", ApprovalFixture.json(policy.publish()));
        call("approvals.statement", ApprovalFixture.json(TestPolicy.unsigned(StatementCalls.open(first))));
        for (Map<String, Object> statement : List.of(
                policy.open(first),
                policy.open(first),
                policy.vote("ben", Choice.REJECT, first, 1),
                policy.vote("ben", Choice.REJECT, first, 1),
                policy.cancel(first),
                policy.open(second),
                policy.vote("ann", Choice.APPROVE, second, 1),
                policy.open(amendment))) {
            call("approvals.relay", ApprovalFixture.json(statement));
        }
        call("approvals.waiting", "[]");
        call("approvals.waiting", "['alice/releases','bob']");
        call("approvals.get", "['alice/releases','v1']");
        call("approvals.get", "['alice/releases','v2']");
        for (String person : List.of("ann", "ben", "cat")) {
            call("approvals.relay", ApprovalFixture.json(policy.vote(person, Choice.APPROVE, amendment, 1)));
        }
        call("approvals.get", "['alice/releases','all-three',true]");
        call("approvals.send", ApprovalFixture.json(policy.revoke("ann", true)));
        call("approvals.list", "['alice/releases']");
        call("approvals.policy", "['" + policy.pin() + "']");
        call("approvals.policy", "['alice/none']");
    }

    private void transactionsAndValues() {
        call("kv.put", "['k','v']");
        call("kv.put", "['k','w']");
        call("kv.get", "['k']");
        call("kv.get", "['none']");
        call("kv.prove", "['k']");
        call("kv.prove", "['none']");
        String put = signed(KvCalls.put("charlie/bytes", Bytes.of(new byte[] {-1})));
        String id = textOf("tx.submit", "['" + put + "']", "/id");
        call("tx.submit", "['" + put + "']");
        call("tx.get", "['" + id + "']");
        call("tx.wait", "['" + id + "']");
        call("kv.get", "['charlie/bytes']");
        call("tx.submit", "['" + signed(StakingCalls.unjail()) + "',60000]");
        call("tx.get", "['" + "00".repeat(32) + "']");
        call("tx.wait", "['" + "00".repeat(32) + "',0]");
        call("chain.receipt", "{'key':'k'}");
    }

    private void chain() {
        call("chain.head", "[]");
        String id = textOf("chain.block", "[1]", "/id");
        call("chain.block", "{'id':'" + id + "'}");
        call("chain.block", "{'height':1,'limit':0}");
        call("chain.certificate", "[1]");
        call("chain.epoch", "[1]");
        call("chain.block", "[1000]");
    }

    private void consensus() {
        Evidence evidence = Evidence.of(vote(1), vote(2)).orElseThrow();
        call("tx.submit", "['" + signed(new SubmitEvidence(evidence)) + "',60000]");
        call("consensus.evidence", "[]");
        call("consensus.state", "[]");
        call("consensus.validators", "[]");
        call("consensus.recent", "[]");
        call("consensus.certificates", "[]");
        call("consensus.quorum", "[]");
        call("consensus.quorum", "[10]");
        call("consensus.health", "[]");
        rpc.node.becomeUnhealthy("no block finalized for 30 s");
        rpc.node.startCatchUp(1_000);
        call("consensus.health", "[]");
        call("consensus.state", "[]");
    }

    private void governance() {
        TestOwners owners = new TestOwners(rpc.node);
        Action.Builder upgrade = Action.newBuilder();
        upgrade.getScheduleUpgradeBuilder().setName("two").setProtocolVersion(2);
        Proposal proposal = owners.proposal(TestOwners.setStake("alice", 5), upgrade.build());
        String id = textOf("member.submit", owners.approval(DevelopmentKeys.ALICE, 1, proposal), "/proposal");
        call("proposal.get", "['" + id + "']");
        call("member.submit", owners.approval(DevelopmentKeys.CHARLIE, 2, proposal));
        call("member.submit", owners.approval(DevelopmentKeys.CHARLIE, 1, proposal));
        call("proposal.list", "[]");
        call("member.list", "[]");
        call("member.get", "['alice']");
        call("member.get", "['nobody']");
        call("chain.parameters", "[]");
        call("chain.upgrade", "[]");
    }

    private void operator() {
        call("token.create", "['ci','" + "00".repeat(32) + "',['vote:a','submit']]");
        call("token.invite", "['ann-1','" + "11".repeat(32) + "','ann',4102444800000]");
        call("session.get", "[]");
        call("token.list", "[]");
        call("token.revoke", "['ci']");
        call("token.revoke", "['ci']");
        call("net.peers", "[]");
        call("net.addPeer", "['/ip4/127.0.0.1/tcp/30333/p2p/" + PEER + "']");
        call("net.ban", "{'target':'" + PEER + "','seconds':60}");
        call("net.bans", "[]");
        call("net.unban", "['" + PEER + "']");
        call("node.snapshot", "[]");
        call("node.snapshots", "[]");
        call("node.prune", "[1000]");
        call("node.prune", "[999]");
        call("node.prune", "[7777]");
        call("node.prune", "[8888]");
        call("unsubscribe", "['1']");
        for (int i = 0; i < 5; i++) {
            rpc.node.behave(transaction -> new FakeNode.Fate.Rejected(new Rejection("MEMPOOL_FULL", "no room")));
            call("system.quorum.vote", "['a','later','x']");
        }
        call("system.quorum.vote", "['a','later','x']");
        call("system.batch.process", "[[{'instanceId':'a','decision':'later','value':'x'}]]");
        call("system.quorum.commit", "['a','later','" + "00".repeat(32) + "']");
    }

    private void history() {
        call("chain.blocks", "[1]");
        call("tx.list", "{'module':'slashing'}");
        call("tx.list", "{'module':'staking','limit':1}");
        String id = textOf("tx.list", "{'module':'kv','limit':1}", "/transactions/0/id");
        call("tx.inspect", "['" + id + "',true]");
        rpc.node.pending = rpc.node.submitted().subList(0, 1);
        call("tx.pending", "[]");
    }
}
