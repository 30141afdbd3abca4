package io.quorate.cli.genesis;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.Multiaddr;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.StringNode;

/** Writes the settings file of a new member's node: membership.md, Found a network. */
public final class NodeSettings {
    public static final String FILE = "node.toml";
    public static final String GENESIS = "genesis.json";

    private final StringBuilder toml = new StringBuilder();

    /** Begins with the settings that every node of a member has. */
    public NodeSettings(String member, boolean validator, PublicKey owner) {
        toml.append("# " + member + ", run in this directory: quorate --config " + FILE + "\n");
        set("chain", GENESIS);
        set("name", member);
        set("validator", validator);
        set("owner", List.of(owner.toString()));
    }

    /** Begins with the settings that follow from the member file. The node listens on the port of its first address. */
    public NodeSettings(MemberFile member) {
        this(member.getName(), !MemberFiles.keys(member, Role.CONSENSUS).isEmpty(), MemberFiles.owner(member));
        List<Multiaddr> addresses =
                member.getAddressesList().stream().map(Multiaddr::parse).toList();
        if (addresses.isEmpty()) {
            return;
        }
        Multiaddr first = addresses.getFirst();
        if (addresses.stream().allMatch(NodeSettings::isLoopback)) {
            set("listen-addr", first.host());
        }
        if (first.port() != EndpointOptions.PORT) {
            set("port", first.port());
        }
    }

    private static boolean isLoopback(Multiaddr address) {
        return address.ipAddress().filter(InetAddress::isLoopbackAddress).isPresent();
    }

    public void set(String name, String value) {
        line(name, quoted(value));
    }

    public void set(String name, int value) {
        line(name, String.valueOf(value));
    }

    public void set(String name, boolean value) {
        line(name, String.valueOf(value));
    }

    /** An empty list is the default of every setting that is a list, and is left out. */
    public void set(String name, List<String> values) {
        if (!values.isEmpty()) {
            line(name, values.stream().map(NodeSettings::quoted).collect(Collectors.joining(", ", "[", "]")));
        }
    }

    public byte[] bytes() {
        return toml.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void line(String name, String value) {
        toml.append(name).append(" = ").append(value).append('\n');
    }

    /** TOML understands the escapes of JSON. */
    private static String quoted(String text) {
        return StringNode.valueOf(text).toString();
    }
}
