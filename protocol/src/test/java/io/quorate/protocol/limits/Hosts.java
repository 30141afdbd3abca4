package io.quorate.protocol.limits;

/** Scopes for tests. */
final class Hosts {
    private Hosts() {}

    /** Returns a public host. */
    static ResourceScope host(String network, int number) {
        return ResourceScope.publicHost(network, "host " + number);
    }
}
