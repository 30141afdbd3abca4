package io.quorate.protocol.limits;

/**
 * Whom a connection belongs to: a member, a configured peer of no member, or the whole public (network.md, Parties). A
 * peer can choose any number of node keys, but not its party. Turns and the memory of who was asked are therefore kept
 * by party, and a peer id is only a route to one. Only {@link PeerLimits#party} creates instances. Immutable.
 */
public final class Party implements Comparable<Party> {
    private final boolean isPublic;
    private final String name;

    Party(ResourceScope connection) {
        this.isPublic = connection.memberName().isEmpty();
        this.name = connection.memberName().orElse("the public");
    }

    /** Orders parties by name, with the public last. */
    @Override
    public int compareTo(Party other) {
        return isPublic == other.isPublic ? name.compareTo(other.name) : Boolean.compare(isPublic, other.isPublic);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Party party && compareTo(party) == 0;
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
