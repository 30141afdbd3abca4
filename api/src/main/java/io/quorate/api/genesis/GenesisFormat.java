package io.quorate.api.genesis;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.text.Durations;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.LedgerTerms;
import io.quorate.protocol.types.Staking;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Reads and writes genesis files, which specify a chain. A file is a JSON object with exactly these keys. Optional are
 * {@code maxBlockOperations}, {@code restart}, {@code staking}, {@code ledger} and all keys in the last two; defaults are in
 * parentheses.
 *
 * <pre>
 *   format                1
 *   name                  1 to 64 of A-Z a-z 0-9 . _ -
 *   development           whether public development keys and unencrypted keystores are allowed
 *   time                  block time of genesis, as 2025-01-01T00:00:00Z
 *   scheme                signature scheme of consensus votes, such as ed25519 (signatures.md)
 *   delta                 assumed bound on delivery, 10ms to 10s
 *   blockInterval         how long a leader without transactions waits before it proposes, 10ms to 1m
 *   epochDuration         1s to 168h
 *   maxBlockBytes         the longest transaction (with evidence; 141312 for ed25519), to 8388608
 *   maxBlockTransactions  1 to 65535
 *   maxBlockOperations    256, the maximum of one transaction, to 1000000 (10000); the ledger's work limit applies too
 *   validators            1 to 1,000, in set order, each
 *     name                as above, no two alike
 *     consensusKey        hexadecimal, of the scheme; no two alike
 *     accountKey          hexadecimal, Ed25519 or an address; no two alike
 *     stake               1 to 2^61; all together at most 2^61, allotments included
 *   staking
 *     equivocationPenalty     basis points of the stake, 0 to 10,000 (500)
 *     invalidProposalPenalty  the same (100)
 *     reputation, age         whether they affect how often a validator leads (true)
 *     allotments              stake of accounts that may join the validators, up to 10,000 (none), each
 *       accountKey            hexadecimal, Ed25519 or an address; no two alike, and no validator's
 *       stake                 1 to 2^61
 *   ledger                    limits per sender, and voting weights
 *     instances               instances registered (10,000)
 *     openDecisions           decisions opened and not closed (100,000)
 *     keys                    keys of the store (1,000,000)
 *     bytes                   bytes of state (1,073,741,824)
 *     retention               minimum time that votes of a closed decision are kept, to 876000h (168h)
 *     weights                 weights of instances whose key has no stake account, up to 10,000 (1 each), each
 *       key                   hexadecimal, Ed25519 or an address; no two alike, and none that has stake
 *       weight                1 to 2^60; all together at most 2^60
 *   restart                   only for a chain that begins with the state of another (chain-restart.md)
 *     chain                   hexadecimal, the id of the old chain
 *     height, block           the height and the hexadecimal id of its last block
 *     stateRoot               hexadecimal, the root of the new chain's first state
 * </pre>
 *
 * <p>The chain id is SHA-256 of the ASCII text {@code quorate.genesis.v1} followed by the file's exact bytes: files
 * that differ in a single space specify different chains.
 */
public final class GenesisFormat {
    /** Maximum length of a file, in bytes. */
    public static final int MAX_BYTES = 8 * 1024 * 1024;

    private static final byte[] DOMAIN = "quorate.genesis.v1".getBytes(StandardCharsets.US_ASCII);

    private GenesisFormat() {}

    /**
     * Reads a genesis file.
     *
     * @throws IOException if it can't be read, or is longer than {@link #MAX_BYTES}
     * @throws GenesisException if the file is invalid, with all problems
     */
    public static Genesis read(Path file) throws IOException {
        return parse(SmallFile.read(file, MAX_BYTES), "genesis file " + file);
    }

    /**
     * Parses the content of a genesis file.
     *
     * @param source name of the source in error messages
     * @throws GenesisException if the file is invalid, with all problems
     */
    public static Genesis parse(byte[] bytes, String source) {
        if (bytes.length > MAX_BYTES) {
            throw new GenesisException(source + " is longer than " + MAX_BYTES + " bytes");
        }
        return new GenesisReader(source, chainId(bytes)).read(bytes);
    }

    /** The chain id of a file with this content. */
    public static ChainId chainId(byte[] bytes) {
        return new ChainId(Sha256.hash(DOMAIN, bytes));
    }

    /** Writes a genesis file. Ignores the chain id, which follows from the bytes. */
    public static byte[] write(Genesis genesis) {
        ObjectMapper mapper = new JsonMapper();
        ObjectNode root = mapper.createObjectNode();
        root.put("format", GenesisReader.FORMAT);
        root.put("name", genesis.name());
        root.put("development", genesis.development());
        root.put("time", Instant.ofEpochMilli(genesis.time().millis()).toString());
        root.put("scheme", genesis.scheme());
        root.put("delta", Durations.format(genesis.delta()));
        root.put("blockInterval", Durations.format(genesis.blockInterval()));
        root.put("epochDuration", Durations.format(genesis.epochDuration()));
        root.put("maxBlockBytes", genesis.limits().bytes());
        root.put("maxBlockTransactions", genesis.limits().transactions());
        root.put("maxBlockOperations", genesis.limits().operations());
        root.set("validators", tree(genesis.members()));
        if (!genesis.staking().equals(Staking.DEFAULT)) {
            root.set("staking", tree(genesis.staking()));
        }
        if (!genesis.ledger().equals(LedgerTerms.DEFAULT)) {
            write(genesis.ledger(), root.putObject("ledger"));
        }
        genesis.restart().ifPresent(restart -> root.set("restart", tree(restart)));
        return (root.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The validators as in a genesis file. */
    public static ArrayNode tree(List<Genesis.Member> members) {
        ArrayNode validators = JsonNodeFactory.instance.arrayNode();
        for (Genesis.Member member : members) {
            validators
                    .addObject()
                    .put("name", member.name())
                    .put("consensusKey", member.consensusKey().toHex())
                    .put("accountKey", member.accountKey().toHex())
                    .put("stake", member.stake().units());
        }
        return validators;
    }

    /** The origin of a restarted chain as in a genesis file. */
    public static ObjectNode tree(Genesis.Restart restart) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("chain", restart.chain().hash().toHex())
                .put("height", restart.height().number())
                .put("block", restart.block().hash().toHex())
                .put("stateRoot", restart.stateRoot().toHex());
    }

    /** The rules of stake as in a genesis file. */
    public static ObjectNode tree(Staking staking) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("equivocationPenalty", staking.equivocationPenalty())
                .put("invalidProposalPenalty", staking.invalidProposalPenalty())
                .put("reputation", staking.reputation())
                .put("age", staking.age());
        ArrayNode allotments = node.putArray("allotments");
        for (Staking.Allotment allotment : staking.allotments()) {
            allotments
                    .addObject()
                    .put("accountKey", allotment.account().toHex())
                    .put("stake", allotment.stake().units());
        }
        return node;
    }

    private static void write(LedgerTerms ledger, ObjectNode node) {
        node.put("instances", ledger.instances())
                .put("openDecisions", ledger.openDecisions())
                .put("keys", ledger.keys())
                .put("bytes", ledger.bytes())
                .put("retention", Durations.format(ledger.retention()));
        ArrayNode weights = node.putArray("weights");
        for (LedgerTerms.Weight granted : ledger.weights()) {
            weights.addObject().put("key", granted.key().toHex()).put("weight", granted.weight());
        }
    }
}
