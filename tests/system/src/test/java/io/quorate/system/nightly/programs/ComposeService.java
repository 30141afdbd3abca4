package io.quorate.system.nightly.programs;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLAnchorReplayingFactory;

/** A service of a compose file, in the short syntax that ours use. */
record ComposeService(String name, JsonNode definition) {
    static final Path FILE = Path.of("../..", "compose.yaml");

    static JsonNode yaml(Path file) throws IOException {
        return new ObjectMapper(new YAMLAnchorReplayingFactory()).readTree(Files.readString(file));
    }

    static List<ComposeService> allIn(Path file) throws IOException {
        return yaml(file).required("services").properties().stream()
                .map(service -> new ComposeService(service.getKey(), service.getValue()))
                .toList();
    }

    /** A service of the checked-in file. */
    static ComposeService named(String name) throws IOException {
        return new ComposeService(name, yaml(FILE).required("services").required(name));
    }

    List<String> command() {
        return List.of(definition.required("command").asString().split(" ", -1));
    }

    /** Each variable as {@code NAME=VALUE}. */
    List<String> environment() {
        return definition.path("environment").properties().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue().asString())
                .toList();
    }

    /** What a node makes of the variables, on any chain. */
    NodeConfig settings() {
        Map<String, String> variables = definition.path("environment").properties().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, variable -> variable.getValue().asString()));
        return NodeConfig.of(Settings.of(Optional.empty(), variables, Map.of("chain", "dev")), variables);
    }

    /** Each published port as {@code ADDRESS:PORT:CONTAINER_PORT}. */
    List<String> ports() {
        return definition.path("ports").valueStream().map(JsonNode::asString).toList();
    }

    /** The file or volume that is mounted at each path of the container. */
    Map<String, String> mounts() {
        return definition
                .path("volumes")
                .valueStream()
                .map(mount -> mount.asString().split(":", -1))
                .collect(Collectors.toMap(parts -> parts[1], parts -> parts[0]));
    }
}
