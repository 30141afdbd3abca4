package io.quorate.cli.genesis;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.types.Genesis;
import java.util.stream.Collectors;

/** The settings of a founder's node that follow from the member files. */
final class NodeSettings {
    private NodeSettings() {}

    /** Its owner key, and the other founders as bootnodes, in TOML. */
    static String of(MemberFile own, Genesis genesis) {
        String bootnodes = genesis.members().stream()
                .filter(founder -> !founder.name().equals(own.getName()))
                .flatMap(founder -> MemberFiles.of(founder).stream())
                .flatMap(file -> file.getAddressesList().stream())
                .filter(NodeSettings::isBootnode)
                .map(address -> "    \"" + address + "\",\n")
                .collect(Collectors.joining());
        return "owner = [\"" + MemberFiles.owner(own) + "\"]\nbootnodes = [\n" + bootnodes + "]\n";
    }

    /** Another founder may have signed any text as an address, also one that would end a TOML string. */
    private static boolean isBootnode(String address) {
        try {
            return Multiaddr.parse(address).peer().isPresent();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
