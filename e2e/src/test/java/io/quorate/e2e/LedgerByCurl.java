package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.Ledger;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Three validators of a chain like {@code local}, called with {@code curl} only. Genesis has lower limits, a shorter
 * retention and shorter epochs, so that tests reach them quickly. It also has a higher penalty for invalid proposals,
 * and additional accounts with stake or weight.
 */
final class LedgerByCurl implements AutoCloseable {
    /** Limits of each sender in genesis. */
    static final int INSTANCES = 12;

    static final int OPEN_DECISIONS = 8;
    static final int KEYS = 4;
    static final int BYTES = 60_000;

    /** Accounts with stake that are not validators at first, and keys with a weight. */
    static final Signer ERIN = key("erin");

    static final Signer FINN = key("finn");
    static final long ALLOTTED = 3;
    static final Signer SEVEN = key("seven");
    static final Signer HEAVY = key("heavy");
    static final long HEAVY_WEIGHT = (1L << 60) - 7;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private final TestNetwork testNetwork;
    private final Map<Member, Curl> clients = new LinkedHashMap<>();
    private final ChainId chain;
    private final AtomicInteger names = new AtomicInteger();

    private LedgerByCurl(Path directory, Path curl, byte[] genesis) throws Exception {
        chain = GenesisFormat.parse(genesis, "genesis").chain();
        Path file = Files.write(directory.resolve("genesis.json"), genesis);
        testNetwork = new TestNetwork(directory, file.toString(), ALICE, BOB, CHARLIE);
        for (Member member : testNetwork.members()) {
            clients.put(member, new Curl(curl, directory, member));
        }
    }

    /** Starts the network, and waits until each node has a final block. */
    static LedgerByCurl start(Path directory) throws Exception {
        Path curl = Programs.require("curl", "apt-get install curl");
        LedgerByCurl started = new LedgerByCurl(directory, curl, genesis());
        try {
            started.testNetwork.startAll();
            for (Member member : started.testNetwork.members()) {
                started.testNetwork.awaitHeight(member, 1);
            }
        } catch (Throwable e) {
            started.close();
            throw e;
        }
        return started;
    }

    private static byte[] genesis() throws Exception {
        ObjectNode root = (ObjectNode) Rpc.JSON.readTree(Chains.bytes("local"));
        root.put("epochDuration", "4s").put("blockInterval", "500ms");
        ObjectNode staking = root.putObject("staking").put("invalidProposalPenalty", 10_000);
        ArrayNode allotments = staking.putArray("allotments");
        for (Signer account : List.of(ERIN, FINN)) {
            allotments
                    .addObject()
                    .put("accountKey", account.publicKey().toHex())
                    .put("stake", ALLOTTED);
        }
        ArrayNode modules = root.putArray("modules");
        ObjectNode quorum = modules.addObject()
                .put("name", "quorum")
                .put("version", 1)
                .putObject("settings")
                .put("maxInstances", INSTANCES)
                .put("maxOpenDecisions", OPEN_DECISIONS)
                .put("maxBytes", BYTES)
                .put("retentionMillis", 1_000);
        modules.addObject()
                .put("name", "kv")
                .put("version", 1)
                .putObject("settings")
                .put("maxKeys", KEYS)
                .put("maxBytes", BYTES);
        ArrayNode weights = quorum.putArray("weights");
        weights.addObject().put("account", SEVEN.publicKey().toHex()).put("weight", 7);
        weights.addObject().put("account", HEAVY.publicKey().toHex()).put("weight", HEAVY_WEIGHT);
        return root.toString().getBytes(StandardCharsets.UTF_8);
    }

    ChainId chain() {
        return chain;
    }

    TestNetwork network() {
        return testNetwork;
    }

    Curl at(DevelopmentKeys node) {
        return Optional.ofNullable(clients.get(testNetwork.member(node))).orElseThrow();
    }

    /** A unique name with this prefix. */
    String name(String of) {
        return of + "-" + names.incrementAndGet();
    }

    /** Key of a new account. */
    Signer newAccount() {
        return key(name("someone"));
    }

    private static Signer key(String name) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    /** Creates a map of parameters from names and values. */
    static Map<String, Object> with(Object... pairs) {
        Map<String, Object> parameters = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            parameters.put(pairs[i].toString(), pairs[i + 1]);
        }
        return parameters;
    }

    // ---- time

    /** Time of the newest final block. */
    BlockTime now() throws Exception {
        return new BlockTime(
                at(ALICE).result("chain.head", Map.of()).path("timeMillis").asLong());
    }

    /** Waits until a block at or after this time is final. */
    void await(BlockTime time) throws Exception {
        until("block time " + time.millis(), () -> !time.isAfter(now()));
    }

    interface Condition {
        boolean holds() throws Exception;
    }

    void until(String what, Condition condition) throws Exception {
        Await.until(what, testNetwork::toString, () -> {
            try {
                return condition.holds();
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                throw new AssertionError(what + ": " + e, e);
            }
        });
    }

    // ---- locally signed transactions

    Transaction transaction(Signer sender, BlockTime expiry, List<Operation> operations) {
        TransactionBuilder builder = new TransactionBuilder(chain, expiry);
        operations.forEach(builder::add);
        return builder.sign(sender);
    }

    Transaction transaction(Signer sender, List<Operation> operations) throws Exception {
        return transaction(sender, now().plus(LIFETIME), operations);
    }

    static Map<String, Object> submission(Transaction transaction) {
        return with("transaction", HexFormat.of().formatHex(transaction.bytes()), "waitMillis", TIMEOUT.toMillis());
    }

    /** Submits a transaction, and returns its receipt once it is final. */
    JsonNode receipt(Signer sender, List<Operation> operations) throws Exception {
        JsonNode answer = at(ALICE).result("tx.submit", submission(transaction(sender, operations)));
        assertThat(answer.has("receipt")).as("%s: %s", operations, answer).isTrue();
        return answer.path("receipt");
    }

    /** Executes operations that must succeed, and returns their results. */
    List<Result> succeed(Signer sender, List<Operation> operations) throws Exception {
        return results(receipt(sender, operations));
    }

    static List<Result> results(JsonNode receipt) {
        assertThat(receipt.path("ok").asBoolean()).as(receipt.toString()).isTrue();
        List<Result> results = new ArrayList<>();
        receipt.path("results")
                .forEach(result -> results.add(Ledger.result(HexFormat.of().parseHex(result.asText()))));
        return results;
    }

    Result succeed(Signer sender, Operation operation) throws Exception {
        return succeed(sender, List.of(operation)).get(0);
    }

    /** Checks that the last operation fails with this code, which fails the whole transaction. */
    void fails(String code, Signer sender, List<Operation> operations) throws Exception {
        JsonNode receipt = receipt(sender, operations);
        assertThat(receipt.path("ok").asBoolean(true)).as(receipt.toString()).isFalse();
        assertThat(receipt.path("code").asText()).as(receipt.toString()).isEqualTo(code);
        assertThat(receipt.path("message").asText()).isNotBlank();
        assertThat(receipt.path("operation").asInt(-1)).as(receipt.toString()).isEqualTo(operations.size() - 1);
    }

    // ---- state

    JsonNode decision(String topic) throws Exception {
        return at(ALICE).result("system.get_state", with("decision", topic)).path("decision");
    }

    /** The current validator with this account, and the epoch; empty if the account is not in the set. */
    Optional<ObjectNode> seat(PublicKey account) throws Exception {
        JsonNode all = at(ALICE).result("consensus.validators", Map.of());
        for (JsonNode validator : all.path("validators")) {
            if (validator.path("account").asText().equals(account.toHex())) {
                ObjectNode found = validator.deepCopy();
                return Optional.of(found.put("epoch", all.path("epoch").asLong())
                        .put("setHash", all.path("hash").asText()));
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        testNetwork.close();
    }
}
