package io.quorate.system.corpus;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Executes the blocks of a recorded chain as a node does, on a state in memory, and describes their outcomes. The
 * recorder stores these descriptions, and the replay compares them. Not thread-safe.
 */
public final class CorpusChain {
    private static final HexFormat HEX = HexFormat.of();

    private final MemoryState state = new MemoryState();
    private final LoadedChain loaded;
    private final Chain chain;
    private final Verifier verifier;
    private ValidatorSet validators;
    private Epoch epoch = new Epoch(1);
    private Height height = Height.ZERO;
    private List<Event> events = List.of();

    /** Loads a genesis file, with the module jars that lie beside it. */
    public CorpusChain(Path genesisFile) throws IOException {
        List<ModuleJar> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(genesisFile.getParent(), "*.jar")) {
            for (Path file : files) {
                jars.add(ModuleJar.read(file));
            }
        }
        loaded = LoadedChain.of(GenesisFormat.read(genesisFile), jars);
        SignatureScheme scheme = SignatureSchemes.byId(genesis().scheme()).orElseThrow();
        chain = loaded.create(scheme, ModuleErrors.IGNORE);
        verifier = Verifier.of(genesis(), scheme, SignatureSchemes.ed25519());
        validators = genesis().validators();
        state.apply(loaded.genesisBlock().changes());
    }

    /** The compressed file of a chain's blocks. Its first line describes genesis, and each further line a block. */
    public static Path blocksOf(Path genesisFile) {
        return genesisFile.resolveSibling(genesisFile.getFileName().toString().replace(".json", ".blocks.gz"));
    }

    public ObjectNode describeGenesis() {
        BlockHeader header = loaded.genesisBlock().block().header();
        return JsonNodeFactory.instance
                .objectNode()
                .put("chain id", genesis().chain().hash().toHex())
                .put("state root", header.stateRoot().toHex())
                .put("block id", header.id().hash().toHex());
    }

    static List<Transaction> transactions(JsonNode block) {
        return block.get("transactions")
                .valueStream()
                .map(hex -> Transaction.fromBytes(HEX.parseHex(hex.asString())))
                .toList();
    }

    /** Executes a block, adds it to the chain if it is valid, and describes the outcome as named texts. */
    public ObjectNode execute(JsonNode block) {
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        List<Transaction> transactions = transactions(block);
        for (Transaction transaction : transactions) {
            if (verifier.transaction(transaction) instanceof VerificationResult.Invalid<Transaction>) {
                return out.put("invalid", "a transaction fails verification");
            }
        }
        BlockContext context = new BlockContext(
                height.next(),
                epoch,
                new BlockTime(block.get("time").asLong()),
                validators,
                new ValidatorIndex(block.get("proposer").asInt()),
                block.get("lastOfEpoch").asBoolean());
        Application.Outcome outcome = chain.execute(state, context, transactions);
        if (outcome instanceof Application.Outcome.Invalid invalid) {
            return out.put("invalid", invalid.rejection().code());
        }
        Execution execution = (Execution) outcome;

        // An execution reports only its total. The work of a transaction is therefore what it adds to the block that
        // ends before it, which includes its entries in the replay window and in the balances.
        long before = 0;
        for (int count = 0; count <= transactions.size(); count++) {
            long work = count == transactions.size()
                    ? execution.work()
                    : ((Execution) chain.execute(state, context, transactions.subList(0, count))).work();
            out.put(count == 0 ? "work of upkeep" : "work of transaction " + (count - 1), Long.toString(work - before));
            before = work;
        }

        state.apply(execution.changes());
        height = context.height();
        epoch = context.lastOfEpoch() ? epoch.next() : epoch;
        validators = execution.next();
        events = execution.events();
        for (int index = 0; index < transactions.size(); index++) {
            TransactionResult result = execution.results().get(index);
            out.put("status of transaction " + index, status(result));
            out.put("result of transaction " + index, HEX.formatHex(result.toBytes()));
        }
        return out.put(
                        "results root",
                        TransactionResult.root(execution.results()).toHex())
                .put("state root", execution.stateRoot().toHex())
                .put("next validators", validators.hash().toHex());
    }

    /** Either {@code ok}, or the failure of the transaction or of its proposal: {@code kv NOT_OWNER 0}. */
    private String status(TransactionResult result) {
        if (result instanceof TransactionResult.Failed failed) {
            return status(failed.module(), failed.code(), failed.details());
        }
        for (byte[] encoded : ((TransactionResult.Ok) result).results()) {
            if (Result.envelope(encoded).getModule().equals("governance")) {
                GovernanceProto.Tally tally = Result.decode(GovernanceProto.Result.getDefaultInstance(), encoded)
                        .getTally();
                if (tally.getStatus() == GovernanceProto.Status.FAILED) {
                    GovernanceProto.Failure failure = new Proposals(state)
                            .find(Hash.of(tally.getProposal().toByteArray()))
                            .orElseThrow()
                            .getFailure();
                    return status(
                            "governance",
                            failure.getCode(),
                            failure.getDetails().toByteArray());
                }
            }
        }
        return "ok";
    }

    private static String status(String module, String code, byte[] details) {
        return module + " " + code + " "
                + Encoding.decode(ChainProto.FailureDetails.getDefaultInstance(), details)
                        .getVariant();
    }

    public Genesis genesis() {
        return loaded.genesis();
    }

    public Chain application() {
        return chain;
    }

    public ReadableState state() {
        return state;
    }

    /** The validators of the next block. */
    public ValidatorSet validators() {
        return validators;
    }

    /** The epoch of the next block. */
    public Epoch epoch() {
        return epoch;
    }

    Height height() {
        return height;
    }

    /** The events of the last valid block. */
    List<Event> events() {
        return events;
    }
}
