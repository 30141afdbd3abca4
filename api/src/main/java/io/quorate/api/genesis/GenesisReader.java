package io.quorate.api.genesis;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.text.Durations;
import io.quorate.api.text.Nearest;
import io.quorate.api.text.QuotedName;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.proto.MembersProto.FileKey;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Checks the values of one genesis file, and collects all problems. A bad value is replaced by a placeholder. */
final class GenesisReader {
    private static final int MAX_PROBLEMS = 20;
    private static final PublicKey NO_KEY = PublicKey.of(new byte[] {0});

    private static final ModuleSpec NO_MODULE = new ModuleSpec("none", 1, ByteString.EMPTY, Optional.empty());
    private static final String PUBLIC_KEY =
            "is a public development key, and the chain is not marked \"development\": generate a key";

    private final GenesisJson json;
    private final ModuleSchemas builtIn;
    private final List<String> problems = new ArrayList<>();

    @SuppressWarnings("HashKeys") // the operator has chosen the genesis file
    private final Set<Object> seen = new HashSet<>();

    private SignatureScheme scheme = SignatureSchemes.ed25519();
    private long totalStake;

    private GenesisReader(GenesisJson json, ModuleSchemas builtIn) {
        this.json = json;
        this.builtIn = builtIn;
    }

    /**
     * Returns the genesis without its chain id, or throws a {@link GenesisException}.
     *
     * @param builtIn every version of every module that this release contains
     */
    static Genesis read(byte[] bytes, String source, ModuleSchemas builtIn) {
        try {
            JsonNode tree = Json.read(bytes);
            if (tree.isObject()
                    && !GenesisJson.FORMAT.equals(tree.path("format").asString(""))) {
                throw new IllegalArgumentException("unsupported format, expected \"" + GenesisJson.FORMAT
                        + "\": create a new file with quorate genesis new");
            }
            return new GenesisReader(Json.parse(tree, GenesisJson.class), builtIn).genesis();
        } catch (IllegalArgumentException e) {
            throw new GenesisException(source + ": " + e.getMessage());
        }
    }

    private Genesis genesis() {
        scheme = value(
                "scheme",
                scheme,
                () -> SignatureSchemes.byId(json.scheme())
                        .orElseThrow(() -> new IllegalArgumentException("unknown scheme " + quoted(json.scheme()) + "; "
                                + Nearest.hint(json.scheme(), SignatureSchemes.IDS))));
        if (json.maxBlockBytes() < Limits.evidenceTransaction(scheme)) {
            problems.add("maxBlockBytes: must be at least " + Limits.evidenceTransaction(scheme)
                    + ", for the longest evidence");
        }
        Genesis genesis = new Genesis(
                new ChainId(Hash.ZERO),
                name("name", json.name()),
                json.development(),
                value("time", new BlockTime(0), this::time),
                scheme.id(),
                duration("delta", json.delta(), Parameters.MIN_DELTA, Parameters.MAX_DELTA),
                duration(
                        "blockInterval",
                        json.blockInterval(),
                        Parameters.MIN_BLOCK_INTERVAL,
                        Parameters.MAX_BLOCK_INTERVAL),
                duration(
                        "epochDuration",
                        json.epochDuration(),
                        Parameters.MIN_EPOCH_DURATION,
                        Parameters.MAX_EPOCH_DURATION),
                new BlockLimits(
                        json.maxBlockBytes(),
                        json.maxBlockTransactions(),
                        json.maxBlockOperations().orElse(GenesisDefaults.MAX_BLOCK_OPERATIONS)),
                each("validators", json.validators(), this::member),
                json.staking().map(GenesisReader::staking).orElse(GenesisDefaults.STAKING),
                json.restart().map(old -> new Genesis.Restart(old.chain(), old.height(), old.block(), old.stateRoot())),
                each(
                        "modules",
                        json.modules().orElse(GenesisDefaults.MODULES),
                        (path, entry) -> value(path, NO_MODULE, () -> module(path, entry))),
                json.storageBudget()
                        .map(budget -> new StorageBudget(
                                budget.bytes(),
                                duration(
                                        "storageBudget.period",
                                        budget.period(),
                                        StorageBudget.MIN_PERIOD,
                                        StorageBudget.MAX_PERIOD)))
                        .orElse(json.development() ? GenesisDefaults.DEVELOPMENT_BUDGET : GenesisDefaults.BUDGET));
        if (totalStake > VotingPower.LIMIT) {
            problems.add("the total stake exceeds 2^61");
        }
        int hidden = problems.size() - MAX_PROBLEMS;
        require(
                problems.isEmpty(),
                problems.stream().limit(MAX_PROBLEMS).collect(Collectors.joining("; "))
                        + (hidden > 0 ? "; and " + hidden + " more" : ""));
        genesis.parameters().outOfRange(Limits.evidenceTransaction(scheme)).ifPresent(range -> {
            throw new IllegalArgumentException(
                    range.name() + ": must be between " + range.min() + " and " + range.max());
        });
        List<ModuleSpec> usual = new ArrayList<>(Applications.modules().specs());
        List<String> founders =
                genesis.members().stream().map(Genesis.Member::name).toList();
        usual.addAll(Applications.developmentModules(founders));
        usual.addAll(Applications.modulesOfBuiltInChain(founders));
        if (genesis.modules().stream().anyMatch(spec -> spec.jar().isEmpty() && !usual.contains(spec))) {
            // The built-in modules check their settings.
            LoadedChain.of(genesis.withModules(genesis.modules().stream()
                    .filter(spec -> spec.jar().isEmpty())
                    .toList()));
        }
        return genesis;
    }

    private BlockTime time() {
        try {
            return new BlockTime(Instant.parse(json.time()).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    quoted(json.time())
                            + " is not a valid time since 1970: expected a value such as 2025-01-01T00:00:00Z",
                    e);
        }
    }

    private Duration duration(String path, String text, Duration min, Duration max) {
        try {
            Duration duration = Durations.parse(text);
            require(
                    duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0,
                    "must be between " + Durations.format(min) + " and " + Durations.format(max));
            return duration;
        } catch (IllegalArgumentException e) {
            problems.add(path + ": " + quoted(text) + " " + e.getMessage());
            return min;
        }
    }

    private String name(String path, String name) {
        return value(path, name, () -> Identifiers.require("a name", name));
    }

    private Genesis.Member member(String path, GenesisJson.Member member) {
        String name =
                value(path + ".name", "", () -> unique("validator", Identifiers.require("a name", member.name())));
        PublicKey consensusKey =
                value(path + ".consensusKey", NO_KEY, () -> unique("consensus", key(member.consensusKey(), scheme)));
        PublicKey account = account(path, member.account(), member.stake());
        // A restarted chain has its members in its first state.
        if (member.file().isEmpty() && !json.development() && json.restart().isEmpty()) {
            problems.add(path + ".file: is missing: only a development chain has founders without a member file");
        }
        Optional<ByteString> file = member.file()
                .map(given -> value(
                        path + ".file", ByteString.EMPTY, () -> file(given.message(), name, consensusKey, account)));
        return new Genesis.Member(name, consensusKey, account, member.stake(), file);
    }

    // membership.md, Found a network: the consensus key itself has signed which owner key stands beside it
    private ByteString file(MemberFile file, String name, PublicKey consensusKey, PublicKey account) {
        MemberFiles.check(file, new KeySchemes(scheme, SignatureSchemes.ed25519()));
        require(file.getName().equals(name), "is the file of another member, " + file.getName());
        require(
                MemberFiles.keys(file, Role.CONSENSUS).equals(List.of(consensusKey)),
                "does not have this consensusKey");
        // A member's account stays its first owner key, also if a restart replaces that.
        require(
                json.restart().isPresent() || MemberFiles.owner(file).equals(account),
                "its owner key is not this account");
        for (FileKey key : file.getKeysList()) {
            PublicKey address = Members.key(key.getKey()).address();
            if (key.getRole() != Role.CONSENSUS && !address.equals(account)) {
                String label = "its " + Members.label(key.getRole()) + " key ";
                require(seen.add(List.of("account", address)), label + "is also another founder's");
                require(json.development() || !DevelopmentKeys.isDevelopmentKey(scheme, address), label + PUBLIC_KEY);
            }
        }
        return Encoding.embed(file);
    }

    private static Staking staking(GenesisJson.Stake given) {
        Staking defaults = GenesisDefaults.STAKING;
        return new Staking(
                given.equivocationPenalty().orElse(defaults.equivocationPenalty()),
                given.invalidProposalPenalty().orElse(defaults.invalidProposalPenalty()),
                given.reputation().orElse(defaults.reputation()),
                given.age().orElse(defaults.age()));
    }

    private ModuleSpec module(String path, GenesisJson.ModuleEntry entry) {
        String name = unique("module", entry.name());
        Optional<ModuleSpec.Jar> jar = entry.jar()
                .map(named -> new ModuleSpec.Jar(
                        named.sha256(), ByteString.copyFrom(named.schema().toBytes())));
        require(
                jar.isEmpty() || !ModuleCatalogue.isReserved(name),
                quoted(name) + " is the name of a built-in module: choose another");
        ModuleSchema<?, ?, ?, ?> schema =
                jar.isPresent() ? SchemaCodec.decode(jar.get().schema()) : builtIn(name, entry.version());
        require(
                schema.name().equals(name) && schema.version() == entry.version(),
                "the schema belongs to module " + schema.name() + " version " + schema.version());
        Message settings = entry.settings()
                .map(given -> ProtoJson.parseSettings(schema, given))
                .orElse(schema.settings());
        for (ApplicationLibrary library : Applications.libraries()) {
            library.accounts(settings)
                    .forEach((at, hex) -> value(path + ".settings." + at, NO_KEY, () -> address(hex)));
        }
        return new ModuleSpec(name, entry.version(), Encoding.embed(settings), jar);
    }

    private ModuleSchema<?, ?, ?, ?> builtIn(String name, int version) {
        require(
                builtIn.find(name).isPresent() || !ModuleCatalogue.isReserved(name),
                "this program lacks the application with the module " + quoted(name)
                        + ": use the standard distribution, or add the application's client library to the class path");
        require(
                builtIn.find(name).isPresent(),
                quoted(name)
                        + " is not built in, and has no jar: add it with quorate genesis new --module, or install a newer release");
        return builtIn.find(name, version)
                .orElseThrow(() -> new IllegalArgumentException(
                        "this release has no version " + version + " of module " + name + ": install a newer release"));
    }

    private PublicKey account(String path, String hex, VotingPower stake) {
        totalStake = Math.min(totalStake + stake.units(), VotingPower.LIMIT + 1);
        return value(path + ".account", NO_KEY, () -> unique("account", address(hex)));
    }

    /** Reads an Ed25519 key, or the address of a key of the chain's scheme. */
    private PublicKey address(String hex) {
        require(
                hex.length() <= 2 * PublicKey.ADDRESS_BYTES,
                "has " + hex.length() + " characters: use the operatorPublicKey of quorate key inspect");
        if (hex.length() < 2 * PublicKey.ADDRESS_BYTES) {
            return key(hex, SignatureSchemes.ed25519());
        }
        PublicKey address = fromHex(hex);
        require(
                address.isHashedAddressIn(scheme),
                "is not a valid " + scheme.id() + " address: generate a key with this scheme");
        return requirePrivate(address, scheme);
    }

    private PublicKey key(String hex, SignatureScheme of) {
        List<String> digits = of.members().stream()
                .map(one -> Integer.toString(2 * one.publicKeyLength()))
                .toList();
        require(
                digits.contains(Integer.toString(hex.length())),
                "has " + hex.length() + " characters; a key of " + of.id() + " has " + String.join(" or ", digits)
                        + " hexadecimal digits");
        PublicKey key = fromHex(hex);
        require(of.isCanonicalKey(key), "is not a valid " + of.id() + " key (not canonical, or not of full order)");
        return requirePrivate(key, of);
    }

    private static PublicKey fromHex(String hex) {
        require(hex.chars().allMatch(HexFormat::isHexDigit), "is not hexadecimal");
        return PublicKey.fromHex(hex);
    }

    private PublicKey requirePrivate(PublicKey key, SignatureScheme of) {
        require(json.development() || !DevelopmentKeys.isDevelopmentKey(of, key), PUBLIC_KEY);
        return key;
    }

    private <T> T unique(String kind, T value) {
        require(seen.add(List.of(kind, value)), "is a duplicate");
        return value;
    }

    private <T> T value(String path, T placeholder, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            problems.add(path + ": " + e.getMessage());
            return placeholder;
        }
    }

    private static <A, B> List<B> each(String path, List<A> items, BiFunction<String, A, B> reader) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> reader.apply(path + "[" + i + "]", items.get(i)))
                .toList();
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }

    private static String quoted(String text) {
        return "\"" + QuotedName.shown(text) + "\"";
    }
}
