package io.quorate.cli.options;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.module.ModuleJar;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.text.Nearest;
import io.quorate.chain.ModuleSource;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.cli.terminal.Draft;
import io.quorate.crypto.file.TextFile;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The options that choose the modules of a new chain. */
public final class NewModuleOptions {
    private static final int MAX_SETTINGS_BYTES = 4 << 20;

    @Option(
            names = "--module",
            paramLabel = "FILE.jar",
            description =
                    "Add the modules of a jar for Java 25 to the built-in ones. This checks the jar, and runs its code. May be repeated.")
    private List<Path> files = List.of();

    @Option(
            names = "--module-settings",
            paramLabel = "NAME=JSON",
            description = "The settings of a module; NAME=@FILE reads them from a file. May be repeated.")
    private Map<String, String> settings = Map.of();

    private Optional<List<ModuleJar>> jars = Optional.empty();

    private Function<Path, ModuleJar> reader = Chains::meteredJar;

    /** Accepts unmetered jars too. The caller must refuse to go on unless the options describe a chain that exists. */
    public void describeExistingChain() {
        reader = Chains::jar;
    }

    public boolean isDefault() {
        return files.isEmpty() && settings.isEmpty();
    }

    /** Adds settings for those modules that the options give none. */
    public void addDefaults(Map<String, String> defaults) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        defaults.forEach(all::putIfAbsent);
        settings = all;
    }

    /** The jars, read once. */
    public List<ModuleJar> jars() {
        jars = jars.or(() -> Optional.of(files.stream().map(reader).toList()));
        return jars.orElseThrow();
    }

    /** The modules of a development chain with these founders. Given settings replace those for development. */
    public List<ModuleSpec> developmentSpecs(List<Genesis.Member> founders) {
        return specs(builtInFor(founders));
    }

    /** As {@link #developmentSpecs}, but with the older versions of built-in modules that an existing chain began with. */
    public List<ModuleSpec> developmentSpecsLike(Genesis existing) {
        return specs(builtInFor(existing.members()).stream()
                .flatMap(newest -> existing.modules().stream()
                        .filter(spec ->
                                spec.name().equals(newest.name()) && spec.jar().isEmpty())
                        .map(spec -> spec.version() < newest.version() ? spec : newest))
                .toList());
    }

    private static List<ModuleSpec> builtInFor(List<Genesis.Member> founders) {
        return Applications.developmentModules(
                founders.stream().map(Genesis.Member::name).toList());
    }

    /** The modules of any other chain. */
    public List<ModuleSpec> specs() {
        return specs(Applications.modules().specs());
    }

    private List<ModuleSpec> specs(List<ModuleSpec> builtIn) {
        List<ModuleSpec> remaining = new ArrayList<>(builtIn);
        List<ModuleSpec> specs = new ArrayList<>();
        for (ModuleJar jar : jars()) {
            for (ChainModule<?, ?, ?, ?> module : OperatorException.check("", jar::load)) {
                String name = module.schema().name();
                if (ModuleCatalogue.isReserved(name)
                        || specs.stream().anyMatch(spec -> spec.name().equals(name))) {
                    throw OperatorException.usage(jar.file() + ": the chain already has a module named " + name);
                }
                // The jar may be older than the built-in module of its name (encodings.md, Genesis).
                remaining.removeIf(spec -> spec.name().equals(name));
                specs.add(withSettings(jar.spec(module.schema()), module.schema()));
            }
        }
        ModuleSource versions = ModuleSource.of(Applications.modules().all());
        remaining.replaceAll(
                spec -> withSettings(spec, versions.find(spec).orElseThrow().schema()));
        specs.addAll(0, remaining);
        List<String> names = specs.stream().map(ModuleSpec::name).toList();
        for (String name : settings.keySet()) {
            if (!names.contains(name)) {
                throw OperatorException.usage(
                        "--module-settings: unknown module \"" + name + "\"; " + Nearest.hint(name, names));
            }
        }
        return specs;
    }

    /** Checks the jars and the settings alone, before anything is started. */
    public void check(String source) {
        if (!isDefault()) {
            check(GenesisFile.write(Chains.load("dev").withModules(specs())), source);
        }
    }

    /** Checks a new genesis file as a node would, and returns its content. */
    public Genesis check(byte[] file, String source) {
        Genesis genesis = GenesisFile.parse(file, source);
        return OperatorException.check(source + ": ", () -> LoadedChain.of(genesis, jars()))
                .genesis();
    }

    /** Copies the jars into a directory, each named by its hash, and returns their paths relative to it. */
    public List<String> copyTo(Path directory) {
        List<String> names = new ArrayList<>();
        for (ModuleJar jar : jars()) {
            String name = "module-" + jar.hash().toHex().substring(0, 16) + ".jar";
            FileErrors.explain(
                    "cannot write to " + directory, () -> Draft.replace(directory.resolve(name), jar.toBytes()));
            names.add(name);
        }
        return names;
    }

    private ModuleSpec withSettings(ModuleSpec spec, ModuleSchema<?, ?, ?, ?> schema) {
        String text = settings.get(spec.name());
        if (text == null) {
            return spec;
        }
        return new ModuleSpec(spec.name(), spec.version(), settings(schema, text), spec.jar());
    }

    /** Encodes the value of {@code --module-settings}: JSON, or {@code @FILE}. */
    public static ByteString settings(ModuleSchema<?, ?, ?, ?> schema, String text) {
        return settings(schema, text, json -> ProtoJson.parseSettings(schema, json));
    }

    /** Like {@link #settings(ModuleSchema, String)}, but the fields that the text omits keep the values of a base. */
    public static ByteString changedSettings(ModuleSchema<?, ?, ?, ?> schema, JsonNode base, String text) {
        return settings(schema, text, json -> ProtoJson.mergeSettings(schema, base, json));
    }

    private static ByteString settings(
            ModuleSchema<?, ?, ?, ?> schema, String text, Function<JsonNode, Message> parser) {
        byte[] json = text.startsWith("@")
                ? FileErrors.explain(
                        "cannot read " + text.substring(1),
                        () -> TextFile.read(UserPath.of(text.substring(1)), MAX_SETTINGS_BYTES))
                : text.getBytes(StandardCharsets.UTF_8);
        return Encoding.embed(OperatorException.check(
                "--module-settings " + schema.name() + ": ", () -> parser.apply(Json.read(json))));
    }

    /**
     * The options as they were given, but without white space in JSON, so that a command line can be split at spaces.
     */
    public List<String> arguments() {
        List<String> words = new ArrayList<>();
        files.forEach(file -> words.addAll(List.of("--module", file.toString())));
        settings.forEach((name, text) -> words.addAll(List.of(
                "--module-settings",
                name + "="
                        + (text.startsWith("@")
                                ? text
                                : Json.read(text.getBytes(StandardCharsets.UTF_8))
                                        .toString()
                                        .replace(" ", "\\u0020")))));
        return words;
    }
}
