package io.quorate.api.genesis;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorate.api.text.Nearest;
import io.quorate.api.text.Syntax;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.LedgerTerms;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads one genesis file and collects all problems in it. Used once. */
final class GenesisReader {
    static final int FORMAT = 1;

    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_OPERATIONS = 1_000_000;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final List<String> KEYS = List.of(
            "format",
            "name",
            "development",
            "time",
            "scheme",
            "delta",
            "blockInterval",
            "epochDuration",
            "maxBlockBytes",
            "maxBlockTransactions",
            "validators");
    private static final List<String> OPTIONAL_KEYS = List.of("maxBlockOperations", "staking", "ledger", "restart");
    private static final List<String> RESTART_KEYS = List.of("chain", "height", "block", "stateRoot");
    private static final List<String> STAKING_KEYS =
            List.of("equivocationPenalty", "invalidProposalPenalty", "reputation", "age", "allotments");
    private static final List<String> ALLOTMENT_KEYS = List.of("accountKey", "stake");
    private static final List<String> LEDGER_KEYS =
            List.of("instances", "openDecisions", "keys", "bytes", "retention", "weights");
    private static final List<String> WEIGHT_KEYS = List.of("key", "weight");
    private static final List<String> MEMBER_KEYS = List.of("name", "consensusKey", "accountKey", "stake");

    /** Placeholder for an unreadable key. */
    private static final String PUBLIC_KEY =
            "is a public development key, and the chain is not marked \"development\": generate a key";

    private static final PublicKey NO_KEY = PublicKey.of(new byte[] {0});

    private final String source;
    private final ChainId chain;
    private final List<String> problems = new ArrayList<>();

    GenesisReader(String source, ChainId chain) {
        this.source = source;
        this.chain = chain;
    }

    /** Returns the genesis, or throws an exception that lists all problems. */
    Genesis read(byte[] bytes) {
        GenesisFields root = new GenesisFields(source + ": ", tree(bytes), KEYS, OPTIONAL_KEYS, problems);
        if (root.integer("format", 0, Integer.MAX_VALUE) != FORMAT && problems.isEmpty()) {
            root.problem("format", "this version reads format " + FORMAT + " only");
        }
        String name = name(root);
        boolean development = root.bool("development");
        BlockTime time = time(root);
        String schemeId = root.text("scheme");
        SignatureScheme scheme = SignatureSchemes.byId(schemeId).orElseGet(() -> {
            if (!schemeId.isEmpty()) {
                root.problem(
                        "scheme",
                        "there is no scheme \"" + Nearest.shortened(schemeId) + "\"; "
                                + Nearest.hint(schemeId, SignatureSchemes.IDS));
            }
            return SignatureSchemes.ed25519();
        });
        Duration delta = root.duration("delta", Duration.ofMillis(10), Duration.ofSeconds(10));
        Duration interval = root.duration("blockInterval", Duration.ofMillis(10), Duration.ofMinutes(1));
        Duration epoch = root.duration("epochDuration", Duration.ofSeconds(1), Duration.ofDays(7));
        int maxBytes = (int) root.integer("maxBlockBytes", Limits.accusation(scheme), Limits.MAX_BODY_BYTES);
        int maxTransactions = (int) root.integer("maxBlockTransactions", 1, 65_535);
        // The minimum is the limit of a transaction, so that every transaction fits into a block.
        int maxOperations = root.has("maxBlockOperations")
                ? (int) root.integer("maxBlockOperations", Transaction.MAX_OPERATIONS, MAX_OPERATIONS)
                : BlockLimits.DEFAULT_OPERATIONS;
        List<Genesis.Member> members = members(root, scheme, development);
        Staking staking = root.object("staking")
                .map(node -> staking(node, root, members, scheme, development))
                .orElse(Staking.DEFAULT);
        LedgerTerms ledger = root.object("ledger")
                .map(node -> ledger(node, root, members, staking, scheme, development))
                .orElse(LedgerTerms.DEFAULT);
        Optional<Genesis.Restart> restart = root.object("restart").map(this::restart);
        if (!problems.isEmpty()) {
            throw new GenesisException(firstProblems());
        }
        Genesis genesis = new Genesis(
                chain,
                name,
                development,
                time,
                scheme.id(),
                delta,
                interval,
                epoch,
                new BlockLimits(maxBytes, maxTransactions, maxOperations),
                members,
                staking,
                ledger,
                restart);
        return checkLimits(genesis, scheme);
    }

    private Genesis.Restart restart(JsonNode node) {
        GenesisFields fields = new GenesisFields(source + ": restart.", node, RESTART_KEYS, problems);
        return new Genesis.Restart(
                new ChainId(fields.hash("chain")),
                new Height(fields.integer("height", 1, Long.MAX_VALUE)),
                new BlockId(fields.hash("block")),
                fields.hash("stateRoot"));
    }

    /**
     * Checks that all messages of this chain fit into a network frame. Otherwise a peer would be the first to notice.
     */
    private Genesis checkLimits(Genesis genesis, SignatureScheme scheme) {
        try {
            var unused = Limits.of(genesis, scheme);
            return genesis;
        } catch (IllegalArgumentException e) {
            throw new GenesisException(source + ": " + e.getMessage());
        }
    }

    private List<String> firstProblems() {
        if (problems.size() <= MAX_PROBLEMS) {
            return problems;
        }
        List<String> shown = new ArrayList<>(problems.subList(0, MAX_PROBLEMS));
        shown.add("and " + (problems.size() - MAX_PROBLEMS) + " more");
        return shown;
    }

    private JsonNode tree(byte[] bytes) {
        JsonFactory factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(8)
                        .maxStringLength(2 * PublicKey.MAX_BYTES)
                        .maxNumberLength(20)
                        .maxDocumentLength(GenesisFormat.MAX_BYTES)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
        JsonMapper mapper = JsonMapper.builder(factory)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
        try {
            JsonNode tree = mapper.readTree(bytes);
            if (!tree.isObject()) {
                throw new GenesisException(source + " is not a JSON object");
            }
            return tree;
        } catch (JsonProcessingException e) {
            throw new GenesisException(source + " is not good JSON: " + Syntax.problem(e));
        } catch (IOException e) {
            throw new GenesisException(source + " is not good JSON: " + String.valueOf(e.getMessage()));
        }
    }

    private String name(GenesisFields genesisFields) {
        String name = genesisFields.text("name");
        if (genesisFields.has("name") && !NAME.matcher(name).matches()) {
            genesisFields.problem("name", "\"" + Nearest.shortened(name) + "\" is not 1 to 64 of A-Z a-z 0-9 . _ -");
        }
        return name;
    }

    private static BlockTime time(GenesisFields root) {
        String text = root.text("time");
        if (text.isEmpty()) {
            return new BlockTime(0);
        }
        try {
            return new BlockTime(Instant.parse(text).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException | IllegalArgumentException e) {
            root.problem(
                    "time",
                    "\"" + Nearest.shortened(text) + "\" is not a time since 1970: write it like 2025-01-01T00:00:00Z");
            return new BlockTime(0);
        }
    }

    private List<Genesis.Member> members(GenesisFields root, SignatureScheme scheme, boolean development) {
        List<JsonNode> nodes = root.list("validators");
        if (root.has("validators") && (nodes.isEmpty() || nodes.size() > ValidatorSet.LIMIT)) {
            root.problem("validators", "has " + nodes.size() + " entries; give 1 to " + ValidatorSet.LIMIT);
            return List.of();
        }
        List<Genesis.Member> members = new ArrayList<>();
        Set<Object> seen = new HashSet<>();
        long total = 0;
        for (int i = 0; i < nodes.size(); i++) {
            GenesisFields genesisFields =
                    new GenesisFields(source + ": validators[" + i + "].", nodes.get(i), MEMBER_KEYS, problems);
            String name = name(genesisFields);
            PublicKey consensus = key(genesisFields, "consensusKey", scheme, development);
            PublicKey account = address(genesisFields, "accountKey", scheme, development);
            long stake = genesisFields.integer("stake", 1, VotingPower.LIMIT);
            checkUnique(genesisFields, "name", List.of("name", name), seen);
            if (!consensus.equals(NO_KEY)) {
                checkUnique(genesisFields, "consensusKey", List.of("consensus", consensus), seen);
            }
            if (!account.equals(NO_KEY)) {
                checkUnique(genesisFields, "accountKey", List.of("account", account), seen);
            }
            total = Math.min(total + stake, VotingPower.LIMIT + 1);
            members.add(new Genesis.Member(name, consensus, account, new VotingPower(stake)));
        }
        if (total > VotingPower.LIMIT) {
            root.problem("validators", "the stakes together are above 2^61");
        }
        return members;
    }

    /** Missing fields default to {@link Staking#DEFAULT}. */
    private Staking staking(
            JsonNode node,
            GenesisFields root,
            List<Genesis.Member> members,
            SignatureScheme scheme,
            boolean development) {
        GenesisFields genesisFields = new GenesisFields(source + ": staking.", node, List.of(), STAKING_KEYS, problems);
        List<JsonNode> nodes = genesisFields.list("allotments");
        if (nodes.size() > Staking.MAX_ALLOTMENTS) {
            genesisFields.problem(
                    "allotments", "has " + nodes.size() + " entries; give at most " + Staking.MAX_ALLOTMENTS);
            return Staking.DEFAULT;
        }
        Set<Object> seen = new HashSet<>();
        long total = 0;
        for (Genesis.Member member : members) {
            seen.add(List.of("account", member.accountKey()));
            total = Math.min(total + member.stake().units(), VotingPower.LIMIT + 1);
        }
        List<Staking.Allotment> allotments = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            GenesisFields one = new GenesisFields(
                    source + ": staking.allotments[" + i + "].", nodes.get(i), ALLOTMENT_KEYS, problems);
            PublicKey account = address(one, "accountKey", scheme, development);
            long stake = one.integer("stake", 1, VotingPower.LIMIT);
            if (!account.equals(NO_KEY)) {
                checkUnique(one, "accountKey", List.of("account", account), seen);
            }
            total = Math.min(total + stake, VotingPower.LIMIT + 1);
            allotments.add(new Staking.Allotment(account, new VotingPower(stake)));
        }
        if (total > VotingPower.LIMIT) {
            root.problem("staking", "all stakes together are above 2^61");
        }
        Staking none = Staking.DEFAULT;
        return new Staking(
                penalty(genesisFields, "equivocationPenalty", none.equivocationPenalty()),
                penalty(genesisFields, "invalidProposalPenalty", none.invalidProposalPenalty()),
                genesisFields.has("reputation") ? genesisFields.bool("reputation") : none.reputation(),
                genesisFields.has("age") ? genesisFields.bool("age") : none.age(),
                allotments);
    }

    /** Missing fields default to {@link LedgerTerms#DEFAULT}. */
    private LedgerTerms ledger(
            JsonNode node,
            GenesisFields root,
            List<Genesis.Member> members,
            Staking staking,
            SignatureScheme scheme,
            boolean development) {
        GenesisFields genesisFields = new GenesisFields(source + ": ledger.", node, List.of(), LEDGER_KEYS, problems);
        List<JsonNode> nodes = genesisFields.list("weights");
        if (nodes.size() > LedgerTerms.MAX_WEIGHTS) {
            genesisFields.problem(
                    "weights", "has " + nodes.size() + " entries; give at most " + LedgerTerms.MAX_WEIGHTS);
            return LedgerTerms.DEFAULT;
        }
        Set<Object> seen = new HashSet<>();
        members.forEach(member -> seen.add(member.accountKey()));
        staking.allotments().forEach(allotment -> seen.add(allotment.account()));
        long total = 0;
        List<LedgerTerms.Weight> weights = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            GenesisFields one =
                    new GenesisFields(source + ": ledger.weights[" + i + "].", nodes.get(i), WEIGHT_KEYS, problems);
            PublicKey key = address(one, "key", scheme, development);
            long weight = one.integer("weight", 1, LedgerTerms.WEIGHT_LIMIT);
            if (!key.equals(NO_KEY) && !seen.add(key)) {
                one.problem("key", "has a weight already: an account with stake weighs what its stake does");
            }
            total = Math.min(total + weight, LedgerTerms.WEIGHT_LIMIT + 1);
            weights.add(new LedgerTerms.Weight(key, weight));
        }
        if (total > LedgerTerms.WEIGHT_LIMIT) {
            root.problem("ledger", "all weights together are above 2^60");
            return LedgerTerms.DEFAULT;
        }
        LedgerTerms none = LedgerTerms.DEFAULT;
        return new LedgerTerms(
                limit(genesisFields, "instances", none.instances()),
                limit(genesisFields, "openDecisions", none.openDecisions()),
                limit(genesisFields, "keys", none.keys()),
                limit(genesisFields, "bytes", none.bytes()),
                genesisFields.has("retention") ? retention(genesisFields) : none.retention(),
                weights);
    }

    private static Duration retention(GenesisFields genesisFields) {
        Duration given = genesisFields.duration("retention", Duration.ZERO, LedgerTerms.MAX_RETENTION);
        return given.compareTo(LedgerTerms.MAX_RETENTION) > 0 ? LedgerTerms.MAX_RETENTION : given;
    }

    private static long limit(GenesisFields genesisFields, String key, long defaultValue) {
        return genesisFields.has(key) ? genesisFields.integer(key, 0, Long.MAX_VALUE) : defaultValue;
    }

    private static int penalty(GenesisFields genesisFields, String key, int defaultValue) {
        return genesisFields.has(key) ? (int) genesisFields.integer(key, 0, Staking.WHOLE) : defaultValue;
    }

    private static void checkUnique(GenesisFields genesisFields, String key, Object value, Set<Object> seen) {
        if (genesisFields.has(key) && !seen.add(value)) {
            genesisFields.problem(key, "another validator has the same");
        }
    }

    /** Reads an account: an Ed25519 key, or the address of a key of the chain's scheme. */
    private static PublicKey address(
            GenesisFields genesisFields, String name, SignatureScheme votes, boolean development) {
        String hex = genesisFields.text(name);
        if (hex.isEmpty()) {
            return NO_KEY;
        }
        if (hex.length() > 2 * PublicKey.ADDRESS_BYTES) {
            genesisFields.problem(
                    name, "has " + hex.length() + " characters: give the accountPublicKey of quorate key inspect");
            return NO_KEY;
        }
        if (hex.length() < 2 * PublicKey.ADDRESS_BYTES || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            return key(genesisFields, name, SignatureSchemes.ed25519(), development);
        }
        PublicKey address = PublicKey.fromHex(hex);
        if (!address.isHashedAddressIn(votes)) {
            genesisFields.problem(
                    name, "is the address of no key of " + votes.id() + ": generate a key of this scheme");
        } else if (!development && DevelopmentKeys.isDevelopmentKey(votes, address)) {
            genesisFields.problem(name, PUBLIC_KEY);
        }
        return address;
    }

    /** Reads and fully checks a key; {@link #NO_KEY} if it cannot be read. */
    private static PublicKey key(
            GenesisFields genesisFields, String name, SignatureScheme scheme, boolean development) {
        String hex = genesisFields.text(name);
        if (hex.isEmpty()) {
            return NO_KEY;
        }
        List<Integer> digits =
                scheme.members().stream().map(one -> 2 * one.publicKeyLength()).toList();
        if (!digits.contains(hex.length())) {
            genesisFields.problem(
                    name,
                    "has " + hex.length() + " characters; a key of " + scheme.id() + " has "
                            + digits.stream().map(String::valueOf).collect(Collectors.joining(" or "))
                            + " hexadecimal digits");
            return NO_KEY;
        }
        PublicKey key;
        try {
            key = PublicKey.fromHex(hex);
        } catch (IllegalArgumentException e) {
            genesisFields.problem(name, "is not hexadecimal");
            return NO_KEY;
        }
        if (!scheme.isCanonicalKey(key)) {
            genesisFields.problem(name, "is no valid key of " + scheme.id() + " (not canonical, or not of full order)");
        } else if (!development && DevelopmentKeys.isDevelopmentKey(scheme, key)) {
            genesisFields.problem(name, PUBLIC_KEY);
        }
        return key;
    }
}
