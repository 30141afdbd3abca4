package io.quorate.node.config;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.types.Genesis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how a node with development keys becomes a member of a running chain. */
public final class DevelopmentAdmission {
    private DevelopmentAdmission() {}

    /** What to do when peers refuse this node as no member's. It is empty unless the node has development keys. */
    public static Optional<String> remedy(NodeConfig config) {
        if (config.identity().development().isEmpty()) {
            return Optional.empty();
        }
        DevelopmentKeys own = config.identity().development().get();
        Genesis genesis = config.genesis();
        String scheme = genesis.scheme().equals(SignatureSchemes.ed25519().id()) ? "" : " --scheme " + genesis.scheme();
        // A refused node knows only the founders. The names before its own may have joined since, and the command
        // passes over those that have not.
        String owners = Stream.of(DevelopmentKeys.values())
                .filter(keys -> keys.compareTo(own) < 0
                        || genesis.members().stream()
                                .anyMatch(founder -> founder.name().equals(keys.id())))
                .map(keys -> " --" + keys.id())
                .collect(Collectors.joining());
        List<String> commands = new ArrayList<>();
        commands.add("quorate member new --" + own.id() + scheme);
        commands.add("quorate proposal new --admit " + own.id() + ".json --stake 100" + owners + scheme);
        if (config.identity().validator()) {
            commands.add("quorate validator join --" + own.id() + scheme);
        }
        return Optional.of(
                "leave this node running, and admit " + own.id() + " with: " + String.join(" && ", commands));
    }
}
