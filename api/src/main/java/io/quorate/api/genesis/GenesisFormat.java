package io.quorate.api.genesis;

import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.text.Durations;
import io.quorate.chain.ModuleSchemas;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Reads and writes genesis files, which specify a chain: see encodings.md, Genesis. */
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
     * Parses the content of a genesis file, which is in UTF-8, or in UTF-16 with a byte order mark.
     *
     * @param source name of the source in error messages
     * @throws GenesisException if the file is invalid, with all problems
     */
    public static Genesis parse(byte[] bytes, String source) {
        if (bytes.length > MAX_BYTES) {
            throw new GenesisException(source + " is longer than " + MAX_BYTES + " bytes");
        }
        Genesis content = GenesisReader.read(
                TextFile.toUtf8(bytes), source, Applications.modules().schemas());
        return content.withChain(new ChainId(Sha256.hash(DOMAIN, canonical(content))));
    }

    /**
     * The input of the chain id's hash: the file without white space, with its keys in their documented order, every
     * default spelled out, durations in milliseconds, and settings as their canonical Protobuf in hex.
     */
    public static byte[] canonical(Genesis genesis) {
        GenesisJson content = GenesisJson.of(
                genesis,
                duration -> duration.toMillis() + "ms",
                spec -> StringNode.valueOf(
                        HexFormat.of().formatHex(spec.settings().toByteArray())));
        return Json.of(content).toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Writes a genesis file. Ignores the chain id, which follows from the content. */
    public static byte[] write(Genesis genesis) {
        return (tree(genesis).toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The content of a genesis file, with every default spelled out. */
    public static ObjectNode tree(Genesis genesis) {
        ModuleSchemas schemas = schemas(genesis);
        return Json.of(GenesisJson.of(genesis, Durations::format, spec -> settings(schemas, spec)));
    }

    private static JsonNode settings(ModuleSchemas schemas, ModuleSpec spec) {
        return ProtoJson.of(
                schemas.find(spec.name(), spec.version()).orElseThrow().decodeSettings(spec.settings()));
    }

    /** Replaces the modules in the valid genesis file of a development chain with those of this program. */
    public static byte[] withBuiltInModules(byte[] file) {
        ObjectNode tree = (ObjectNode) Json.read(file);
        List<String> members = new ArrayList<>();
        tree.path("validators")
                .forEach(member -> members.add(member.path("name").asString()));
        List<ModuleSpec> defaults = Applications.modules().specs();
        ArrayNode modules = tree.putArray("modules");
        for (ModuleSpec spec : Applications.modulesOfBuiltInChain(members)) {
            ObjectNode module = modules.addObject().put("name", spec.name()).put("version", spec.version());
            if (!defaults.contains(spec)) {
                module.set("settings", settings(Applications.modules().schemas(), spec));
            }
        }
        return (tree.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The schemas of the modules that a genesis names. They need no jar. */
    public static ModuleSchemas schemas(Genesis genesis) {
        return Applications.modules().schemas().forGenesis(genesis);
    }
}
