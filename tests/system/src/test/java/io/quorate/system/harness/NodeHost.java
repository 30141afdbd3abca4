package io.quorate.system.harness;

import java.util.List;

/**
 * The machine of a node.
 *
 * @param launcher the words before a command that is to run there
 * @param peerAddress the IP address at which its peers reach it
 * @param rpcAddress the IP address at which clients reach it
 */
public record NodeHost(List<String> launcher, String peerAddress, String rpcAddress) {
    public static final NodeHost LOOPBACK = new NodeHost(List.of(), "127.0.0.1", "127.0.0.1");
}
