package io.quorate.system.corpus.recorder;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VotingPower;
import io.quorate.system.corpus.CorpusChain;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds one chain from signed transactions, and records its blocks and outcomes. Keys derive from names: member
 * {@code a} has the operator key "a", and the keys "a owner", "a node" and "a consensus".
 *
 * <p>Each step names the outcome that it expects of the last transaction: {@link #OK}, a failure code, "invalid"
 * with the code of an invalid block, or {@link #ANY}. This only keeps a script from missing its case.
 */
final class ChainRecording {
    static final String OK = "ok";
    static final String ANY = "";
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Path file;
    private final List<JsonNode> lines = new ArrayList<>();
    private final List<String> surprises = new ArrayList<>();
    private final Map<String, Signer> keys = new TreeMap<>();
    private SignatureScheme scheme = SignatureSchemes.ed25519();
    private CorpusChain chain;
    private BlockTime time = new BlockTime(1_800_000_000_000L);
    private BlockTime epochStart = time;
    private long salt;

    ChainRecording(Path file) {
        this.file = file;
    }

    /** Chooses the scheme of all keys but node keys. Call it before any key is used. */
    void useScheme(String id) {
        scheme = SignatureSchemes.deterministic(id).orElseThrow();
    }

    /** A production chain of the members a to d, in which a alone is a quorum. */
    Genesis genesis() {
        return genesis(false, List.of(founder("a", 10_000), founder("b", 1_000), founder("c", 700), founder("d", 333)));
    }

    /** Has the modules of release 0.3.0 only, so that a further application changes no script's chain. */
    Genesis genesis(boolean development, List<Genesis.Member> founders) {
        return new Genesis(
                        new ChainId(Hash.ZERO),
                        "corpus",
                        development,
                        time,
                        scheme.id(),
                        Duration.ofMillis(250),
                        SECOND,
                        Duration.ofMinutes(10),
                        new BlockLimits(8 << 20, 5_000),
                        founders)
                .withModules(Applications.modules().specs().stream()
                        .filter(spec -> ModuleCatalogue.isReserved(spec.name()))
                        .toList());
    }

    void start(Genesis genesis) throws IOException {
        Files.write(file, GenesisFormat.write(genesis), StandardOpenOption.CREATE_NEW);
        chain = new CorpusChain(file);
        lines.add(chain.describeGenesis());
    }

    void save() throws IOException {
        if (!surprises.isEmpty()) {
            throw new IllegalStateException(file.getFileName() + ":\n" + String.join("\n", surprises));
        }
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(CorpusChain.blocksOf(file)))) {
            for (JsonNode line : lines) {
                out.write((line + "\n").getBytes(UTF_8));
            }
        }
    }

    CorpusChain executed() {
        return chain;
    }

    ChainId id() {
        return chain.genesis().chain();
    }

    ModuleJar jar(String name) throws IOException {
        return ModuleJar.read(file.resolveSibling(name + ".jar"));
    }

    /** The block time in milliseconds, so many seconds after the last block. */
    long in(long seconds) {
        return time.millis() + 1_000 * seconds;
    }

    // ---- keys

    Signer key(String name) {
        SignatureScheme of = name.endsWith(" node") ? SignatureSchemes.ed25519() : scheme;
        return keys.computeIfAbsent(
                name, seed -> of.signer(Sha256.hash(seed.getBytes(UTF_8)).toBytes()));
    }

    PublicKey address(String key) {
        return key(key).publicKey().address();
    }

    MembersProto.MemberFile file(String member) {
        return MemberFiles.create(
                member,
                List.of(
                        Map.entry(Role.OWNER, key(member + " owner")),
                        Map.entry(Role.OPERATOR, key(member)),
                        Map.entry(Role.NODE, key(member + " node")),
                        Map.entry(Role.CONSENSUS, key(member + " consensus"))),
                List.of());
    }

    Genesis.Member founder(String member, long stake) {
        return MemberFiles.founder(file(member), new VotingPower(stake));
    }

    GovernanceProto.NewKey newKey(String member, String key, Role role) {
        return OwnerRequests.newKey(key(key), member, address(role == Role.OWNER ? key : member + " owner"), role);
    }

    Operation registration(String instance, String key, String prefix) {
        return KeyPossession.registerInstance(
                instance, key(key), address(Names.member(instance).orElseThrow() + " owner"), List.of(prefix));
    }

    /** Registers instances, whose keys have their names. */
    void register(String... instances) {
        for (String instance : instances) {
            send(OK, Names.member(instance).orElseThrow(), registration(instance, instance, ""));
        }
    }

    // ---- calls

    /** Parses the text format of Protobuf. An argument may also be a message, bytes, a key or a hash. */
    static <M extends Message> M parse(M type, String format, Object... arguments) {
        Message.Builder builder = type.newBuilderForType();
        try {
            TextFormat.merge(
                    String.format(
                            Locale.ROOT,
                            format,
                            Stream.of(arguments).map(ChainRecording::literal).toArray()),
                    builder);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(format, e);
        }
        return Encoding.decode(type, builder.build().toByteArray());
    }

    private static Object literal(Object value) {
        if (value instanceof MessageOrBuilder message) {
            return "{" + TextFormat.printer().printToString(message) + "}";
        }
        if (value instanceof PublicKey key) {
            return literal(ByteString.copyFrom(key.toBytes()));
        }
        if (value instanceof Hash hash) {
            return literal(ByteString.copyFrom(hash.toBytes()));
        }
        return value instanceof ByteString bytes ? "'" + TextFormat.escapeBytes(bytes) + "'" : value;
    }

    private ModuleSchema<?, ?, ?, ?> schema(String module) {
        return chain.application().schemas().find(module).orElseThrow();
    }

    Operation operation(String module, String call, Object... arguments) {
        return Operation.of(module, parse(schema(module).call(), call, arguments));
    }

    void call(String expected, String key, String module, String call, Object... arguments) {
        send(expected, key, operation(module, call, arguments));
    }

    /** The next request of a member's owner, with one action. */
    GovernanceProto.OwnerRequest.Builder request(String member, String action, Object... arguments) {
        long sequence = new Members(chain.state()).find(member).orElseThrow().getSequence();
        return OwnerRequests.of(
                id(),
                member,
                sequence + 1,
                new BlockTime(in(60)),
                List.of(parse(GovernanceProto.OwnerAction.getDefaultInstance(), action, arguments)))
                .toBuilder();
    }

    Operation signed(String key, GovernanceProto.OwnerRequest.Builder request) {
        return OwnerRequests.operation(OwnerRequests.sign(request.build(), key(key)));
    }

    /** Sends a request of a member's first owner key through the node of member a. */
    void ask(String expected, String member, String action, Object... arguments) {
        send(expected, "a node", signed(member + " owner", request(member, action, arguments)));
    }

    GovernanceProto.Proposal proposal(String action, Object... arguments) {
        return parse(
                GovernanceProto.Proposal.getDefaultInstance(),
                "actions %s salt: '%016d' expiry: %d",
                parse(GovernanceProto.Action.getDefaultInstance(), action, arguments),
                salt++,
                in(300));
    }

    /** Lets member a approve a proposal with one action, and returns its id. */
    Hash decide(String expected, String action, Object... arguments) {
        GovernanceProto.Proposal proposal = proposal(action, arguments);
        ask(expected, "a", "approve %s", proposal);
        return Proposals.id(proposal);
    }

    /** A transaction in which member a approves a proposal with one action. */
    Transaction deciding(String action, Object... arguments) {
        return transaction("a node", signed("a owner", request("a", "approve %s", proposal(action, arguments))));
    }

    void proposeSettings(String expected, String module, String settings) {
        decide(
                expected,
                "set_parameters { settings { module: '%s' settings: %s } }",
                module,
                Encoding.embed(parse(schema(module).settings(), settings)));
    }

    /** Changes the settings of a module, and ends the epoch so that they take effect. */
    void configure(String module, String settings) {
        proposeSettings(OK, module, settings);
        endEpoch();
    }

    // ---- blocks

    Transaction transaction(String key, Operation... operations) {
        return transaction(
                key, in(60), Stream.of(operations).map(Operation::encode).toList());
    }

    Transaction transaction(String key, long expiry, List<byte[]> operations) {
        Transaction.Draft draft = new Transaction.Draft(
                id(), key(key).publicKey(), new Transaction.Salt(0, salt++), new BlockTime(expiry), operations);
        return draft.signed(key(key).sign(draft.signingBytes()));
    }

    void send(String expected, String key, Operation... operations) {
        block(expected, transaction(key, operations));
    }

    void block(String expected, Transaction... transactions) {
        JsonNode outcome = add(time.plus(SECOND), transactions);
        String status = outcome.has("invalid")
                ? "invalid " + outcome.get("invalid").asString()
                : outcome.get("status of transaction " + (transactions.length - 1))
                        .asString()
                        .replaceAll(".* (.*) .*", "$1");
        if (!expected.equals(ANY) && !expected.equals(status)) {
            List<StackWalker.StackFrame> step = StackWalker.getInstance()
                    .walk(frames -> frames.filter(frame -> frame.getClassName().endsWith("Script"))
                            .limit(2)
                            .toList());
            surprises.add("expected " + expected + ", but got " + status + " at " + step);
        }
    }

    /** Adds an empty block, so many seconds after the last. */
    void pass(long seconds) {
        add(new BlockTime(in(seconds)));
    }

    void endEpoch() {
        add(epochEnd());
    }

    private BlockTime epochEnd() {
        return epochStart.plus(
                chain.application().parameters(chain.state()).orElseThrow().epochDuration());
    }

    private JsonNode add(BlockTime at, Transaction... transactions) {
        boolean last = !epochEnd().isAfter(at);
        ObjectNode block = JsonNodeFactory.instance
                .objectNode()
                .put("time", at.millis())
                .put("proposer", lines.size() % chain.validators().size())
                .put("lastOfEpoch", last);
        ArrayNode encoded = block.putArray("transactions");
        Stream.of(transactions).forEach(each -> encoded.add(HexFormat.of().formatHex(each.bytes())));
        JsonNode outcome = chain.execute(block);
        block.set("outcome", outcome);
        lines.add(block);
        if (!outcome.has("invalid")) {
            time = at;
            epochStart = last ? at : epochStart;
        }
        return outcome;
    }
}
