package io.quorate.client;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.SourceContext;
import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.tree.StateTree;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.protocol.types.wire.TransactionWire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The vectors of encodings.md: transactions, trees, hashes and genesis files. */
final class EncodingVectors {
    private final VectorFiles out;
    private final VectorChain basic;

    EncodingVectors(VectorFiles out) {
        this.out = out;
        this.basic = VectorChain.basic(out);
    }

    void generate() {
        transactions();
        IntStream.of(0, 1, 2, 3, 5, 8).forEach(size -> {
            list(size);
            state(size);
        });
        hashes();
        genesisFiles();
    }

    private void transactions() {
        Operation put = VectorChain.put("alice/colour", "blue");
        Transaction plain = valid("kv: put alice/colour = blue", basic, put);
        valid("no operations", basic);
        valid(
                "members and quorum: register alice/ann, and vote yes on alice/lunch with total_instances 1",
                basic,
                basic.ledger.registration("alice/ann", VectorChain.signer("ann")),
                QuorumCalls.vote("alice/ann", "alice/lunch", "yes", Optional.of(1)));

        Transaction foreign = valid("signed with ML-DSA", VectorChain.ofScheme(out, "ml-dsa", "ml-dsa-65"), put);
        valid("signed with the hybrid", VectorChain.ofScheme(out, "hybrid", "ed25519+ml-dsa-65"), put);

        TransactionWire.TransactionBody body = body(plain);
        String tag = "quorate.transaction.v1";
        invalid(
                "for another chain",
                "chain",
                signed(
                        tag,
                        body.toBuilder()
                                .setChainId(body(foreign).getChainId())
                                .build()
                                .toByteString()));
        invalid("signed without the tag", "signature", signed("", body.toByteString()));
        invalid(
                "a scheme that the chain lacks",
                "signature",
                basic.transaction(VectorChain.scheme("ml-dsa-65").signer(new byte[32]), put)
                        .bytes());
        invalid(
                "a short salt",
                "form",
                signed(
                        tag,
                        body.toBuilder()
                                .setSalt(body.getSalt().substring(1))
                                .build()
                                .toByteString()));
        invalid("an unknown field", "form", signed(tag, body.toByteString().concat(ByteString.fromHex("3001"))));
        invalid(
                "fields out of order",
                "form",
                signed(
                        tag,
                        body.toByteString()
                                .substring(34)
                                .concat(body.toByteString().substring(0, 34))));
        invalid(
                "257 operations",
                "form",
                signed(
                        tag,
                        body.toBuilder()
                                .addAllOperations(Collections.nCopies(256, ByteString.EMPTY))
                                .build()
                                .toByteString()));
    }

    private static TransactionWire.TransactionBody body(Transaction transaction) {
        ByteString body = Encoding.decode(TransactionWire.Transaction.getDefaultInstance(), transaction.bytes())
                .getBody();
        return Encoding.decode(TransactionWire.TransactionBody.getDefaultInstance(), body.toByteArray());
    }

    private static byte[] signed(String tag, ByteString body) {
        Signature signature = VectorChain.signer("ann")
                .sign(ByteString.copyFromUtf8(tag).concat(body).toByteArray());
        return TransactionWire.Transaction.newBuilder()
                .setBody(body)
                .setSignature(ByteString.copyFrom(signature.toBytes()))
                .build()
                .toByteArray();
    }

    Transaction valid(String name, VectorChain chain, Operation... operations) {
        SignatureScheme scheme = VectorChain.scheme(chain.ledger.genesis.scheme());
        byte[] seed = VectorChain.seed("ann", scheme);
        Transaction transaction = chain.transaction(scheme.signer(seed), operations);
        ObjectNode vector = out.add("transactions", name)
                .put("genesis", chain.name)
                .put("valid", true)
                .put("scheme", scheme.id())
                .put("seed", VectorFiles.hex(seed))
                .put("salt", VectorFiles.hex(body(transaction).getSalt().toByteArray()))
                .put("expiryMillis", transaction.expiry().millis());
        transaction.operations().stream().map(VectorFiles::hex).forEach(vector.putArray("operations")::add);
        vector.put("id", transaction.id().toString()).put("transaction", VectorFiles.hex(transaction.bytes()));
        return transaction;
    }

    private void invalid(String name, String check, byte[] transaction) {
        out.add("transactions", name)
                .put("genesis", basic.name)
                .put("valid", false)
                .put("check", check)
                .put("transaction", VectorFiles.hex(transaction));
    }

    private void list(int size) {
        List<byte[]> leaves = IntStream.range(0, size)
                .mapToObj(i -> "x".repeat(i).getBytes(UTF_8))
                .toList();
        ArrayNode proofs = out.add("lists", size + " leaves")
                .put("root", MerkleTree.root(leaves).toHex())
                .putArray("leaves");
        for (int i = 0; i < size; i++) {
            siblings(
                    proofs.addObject().put("leaf", VectorFiles.hex(leaves.get(i))),
                    MerkleTree.prove(leaves, i).siblings());
        }
    }

    private void state(int size) {
        Map<StateKey, byte[]> entries = new TreeMap<>();
        IntStream.range(0, size)
                .forEach(i -> entries.put(
                        StateKey.of("Mdemo/table/" + i), "x".repeat(i).getBytes(UTF_8)));
        MemoryState state = MemoryState.of(entries);
        ArrayNode proofs = out.add("states", size + " entries")
                .put("root", state.readTree(StateTree::root).toHex())
                .putArray("keys");
        for (int i = 0; i < size + 4; i++) {
            StateKey key = StateKey.of("Mdemo/table/" + i);
            SparseMerkleProof proof = state.prove(key);
            ObjectNode vector = proofs.addObject().put("key", VectorFiles.hex(key.toBytes()));
            state.get(key).ifPresent(value -> vector.put("value", VectorFiles.hex(value)));
            siblings(vector, proof.siblings());
            proof.other()
                    .ifPresent(leaf -> vector.putObject("other")
                            .put("keyHash", leaf.keyHash().toHex())
                            .put("valueHash", leaf.valueHash().toHex()));
        }
    }

    private static void siblings(ObjectNode vector, List<Hash> siblings) {
        siblings.stream().map(Hash::toHex).forEach(vector.putArray("siblings")::add);
    }

    private void hashes() {
        basic.send(ALICE.operator().signer(), VectorChain.put("alice/colour", "blue"));
        BlockHeader header = basic.ledger.top().header();
        VoteSubject subject =
                basic.finalized(header, basic.ledger.set()).certificate().subject();
        out.add("headers", "block 1 of the chain basic")
                .put("header", VectorFiles.hex(header.toBytes()))
                .put("id", header.id().toString())
                .put("view", subject.view().number())
                .put("parentView", subject.parentView().number())
                .put("finalizeMessage", VectorFiles.hex(SigningBytes.of(header.chain(), subject)));
        byte[] nonce = VectorChain.seed("nonce", SignatureSchemes.ed25519());
        out.add("commitments", "a secret vote")
                .put("genesis", basic.name)
                .put("topic", "alice/caf\u00e9")
                .put("instance", "alice/ann")
                .put("value", "yes")
                .put("nonce", VectorFiles.hex(nonce))
                .put(
                        "commitment",
                        Commitment.of(header.chain(), "alice/caf\u00e9", "alice/ann", "yes", Bytes.of(nonce))
                                .toHex());
    }

    private void genesisFiles() {
        Genesis genesis = basic.ledger.genesis;
        ObjectNode terse =
                GenesisFormat.tree(genesis).remove(List.of("name", "staking", "modules", "maxBlockOperations"));
        terse.put("name", "defaults").put("time", "2025-01-01T02:00:00.5+02:00").put("epochDuration", "2h");
        terse.withObject("/validators/0")
                .put("stake", (1L << 60) + 1)
                .put("consensusKey", ALICE.consensus().publicKey().toHex().toUpperCase(Locale.ROOT));
        out.genesis("defaults", terse);

        SourceContext settings =
                SourceContext.newBuilder().setFileName("default").build();
        SourceContext none = SourceContext.getDefaultInstance();
        List<ModuleSpec> modules = new ArrayList<>(FirstModules.of(Applications.modules()));
        for (String name : List.of("given", "omitted")) {
            ByteString schema = SchemaCodec.encode(ModuleSchema.of(name, 1, settings, none, none, none));
            modules.add(new ModuleSpec(
                    name, 1, Encoding.embed(settings), Optional.of(new ModuleSpec.Jar(Sha256.hash(), schema))));
        }
        ObjectNode custom = GenesisFormat.tree(genesis.withModules(modules));
        custom.withObject("/modules/0")
                .putObject("settings")
                .put("retention_millis", 0)
                .putArray("weights")
                .addObject()
                .put("account", VectorChain.signer("ann").publicKey().toHex())
                .put("weight", "7");
        custom.withObject("/modules/1").remove("settings");
        custom.withObject("/modules/3/settings").put("fileName", "chosen");
        custom.withObject("/modules/4").remove("settings");
        out.genesis("modules", custom);
        out.genesis("bytes", BytesSettings.genesisFile(genesis));

        MemberFile founder = MemberFiles.create(
                "acme",
                Stream.of(Role.OWNER, Role.OPERATOR, Role.NODE, Role.CONSENSUS)
                        .map(role -> Map.entry(role, VectorChain.signer(role.name())))
                        .toList(),
                List.of("/dns4/node.acme.example/tcp/30333"));
        BlockHeader last = basic.ledger.top().header();
        out.genesis(
                "restarted",
                GenesisFormat.tree(genesis.restarted(
                        genesis.chain(),
                        last.time(),
                        List.of(
                                MemberFiles.founder(founder, new VotingPower(1)),
                                genesis.members().get(0),
                                genesis.members().get(1)),
                        genesis.parameters(),
                        new Genesis.Restart(genesis.chain(), last.height(), last.id(), last.stateRoot()))));
        basic.refused(
                        "a receipt from before a restart, with the new genesis",
                        Check.CHAIN,
                        basic.ledger.receipt("key", "alice/colour"))
                .put("genesis", "restarted");

        out.genesis(
                "budget",
                GenesisFormat.tree(genesis.withStorageBudget(new StorageBudget(5_000_000_000L, Duration.ofHours(1)))));
        ObjectNode production = GenesisFormat.tree(genesis.restarted(
                genesis.chain(),
                last.time(),
                List.of(MemberFiles.founder(founder, new VotingPower(1))),
                genesis.parameters(),
                new Genesis.Restart(genesis.chain(), last.height(), last.id(), last.stateRoot())));
        production.put("development", false).remove("restart");
        out.genesis("production", production);
    }
}
