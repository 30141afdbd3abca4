package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects test vectors in the shapes that the README of docs/spec/vectors describes. */
final class VectorFiles {
    private final Map<String, ArrayNode> lists = new TreeMap<>();
    private final Map<String, JsonNode> chains = new TreeMap<>();
    private final SharedBytes receipts = new SharedBytes();

    static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    ObjectNode add(String file, String name) {
        return lists.computeIfAbsent(file + ".json", _ -> Json.array())
                .addObject()
                .put("name", name);
    }

    void genesis(String name, JsonNode file) {
        if (chains.putIfAbsent("genesis/" + name + ".json", file) == null) {
            Genesis genesis = GenesisFormat.parse(file.toString().getBytes(UTF_8), name);
            add("chains", name)
                    .put("canonical", new String(GenesisFormat.canonical(genesis), UTF_8))
                    .put("chainId", genesis.chain().hash().toHex())
                    .put("validatorsHash", genesis.validators().hash().toHex());
        }
    }

    /** A genesis that was added before. */
    Genesis genesis(String name) {
        return GenesisFormat.parse(
                chains.get("genesis/" + name + ".json").toString().getBytes(UTF_8), name);
    }

    /** The member {@code receipt} of the next case of approvals.json. */
    String abbreviated(byte[] receipt) {
        return receipts.abbreviate(receipt);
    }

    /** Returns the names of the files. */
    Set<String> write(Path directory) throws IOException {
        Map<String, JsonNode> files = new TreeMap<>(chains);
        files.putAll(lists);
        Files.createDirectories(directory.resolve("genesis"));
        for (Map.Entry<String, JsonNode> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue().toPrettyString() + "\n");
        }
        return files.keySet();
    }
}
