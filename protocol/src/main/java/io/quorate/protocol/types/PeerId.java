package io.quorate.protocol.types;

/** A peer's id, as written in multiaddresses. The transport derives it from the peer's node key. */
public record PeerId(String text) implements Comparable<PeerId> {
    @Override
    public int compareTo(PeerId other) {
        return text.compareTo(other.text);
    }

    /** The last eight characters, for logs. */
    public String shortText() {
        return text.length() <= 8 ? text : text.substring(text.length() - 8);
    }

    // Written by hand for the same reason as in Round.
    @Override
    public boolean equals(Object other) {
        return other instanceof PeerId that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
