package io.quorate.protocol.limits;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A position in the tree of limits. It is a value: equal paths are one scope.
 *
 * <pre>
 *   node - members    - member  - validator - connection
 *                               - nodes     - connection
 *                               - signer
 *        - operator   - client
 *        - public     - network - host      - connection
 *        - handshakes - network - host
 * </pre>
 */
public final class ResourceScope implements Comparable<ResourceScope> {
    /** The kinds of scopes. A {@link Limit} has its numbers by these. */
    public enum Level {
        NODE,
        MEMBERS,
        MEMBER,
        /** The connections of a member that prove its consensus key. */
        VALIDATOR,
        /** All other connections of a member. */
        NODES,
        /** The transactions that a member signed, whichever peer delivers them. */
        SIGNER,
        OPERATOR,
        /** The callers with one token, or those on this machine without any. */
        CLIENT,
        PUBLIC,
        /** Peers that have not been admitted yet. */
        HANDSHAKES,
        NETWORK,
        HOST,
        CONNECTION;

        /** The levels that {@link ResourceScope#branch} can return. */
        public static final List<Level> BRANCHES = List.of(NODE, MEMBERS, OPERATOR, PUBLIC, HANDSHAKES);

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The root. */
    public static final ResourceScope NODE = new ResourceScope(new ResourceScope[0], Level.NODE, "");

    private static final ResourceScope MEMBERS = NODE.child(Level.MEMBERS, "");
    private static final ResourceScope OPERATOR = NODE.child(Level.OPERATOR, "");

    /** The callers on this machine that have no token. */
    public static final ResourceScope LOCAL = client("");

    /** The root first, this scope last. Several limits walk it for each message. */
    private final ResourceScope[] path;

    private final Level level;
    private final String name;
    private final int hash;

    private ResourceScope(ResourceScope[] ancestors, Level level, String name) {
        this.level = level;
        this.name = name;
        this.path = new ResourceScope[ancestors.length + 1];
        System.arraycopy(ancestors, 0, path, 0, ancestors.length);
        path[ancestors.length] = this;
        int above = ancestors.length == 0 ? 0 : ancestors[ancestors.length - 1].hash;
        this.hash = 31 * (31 * above + level.name().hashCode()) + name.hashCode();
    }

    private ResourceScope child(Level below, String called) {
        return new ResourceScope(path, below, called);
    }

    /** The connections of a member's validator. */
    public static ResourceScope validatorOf(String member) {
        return member(member).child(Level.VALIDATOR, "");
    }

    /** The other connections of a member. Together they get as much as its validator. */
    public static ResourceScope nodesOf(String member) {
        return member(member).child(Level.NODES, "");
    }

    /**
     * The transactions that a member signed.
     *
     * @param lane whether these are its owner requests, revocations and evidence, which a stolen instance key must not
     *     be able to delay
     */
    public static ResourceScope signer(String member, boolean lane) {
        return member(member).child(Level.SIGNER, lane ? "lane" : "");
    }

    private static ResourceScope member(String member) {
        return MEMBERS.child(Level.MEMBER, member);
    }

    /** The callers with the token of this name. */
    public static ResourceScope client(String token) {
        return OPERATOR.child(Level.CLIENT, token);
    }

    /** A host that belongs to no member and has no token. */
    public static ResourceScope publicHost(String network, String host) {
        return host(Level.PUBLIC, network, host);
    }

    /** A host whose connections are still in the handshake. */
    public static ResourceScope handshake(String network, String host) {
        return host(Level.HANDSHAKES, network, host);
    }

    private static ResourceScope host(Level branch, String network, String host) {
        return NODE.child(branch, "").child(Level.NETWORK, network).child(Level.HOST, host);
    }

    /** One connection within this scope. */
    public ResourceScope connection(String id) {
        return child(Level.CONNECTION, id);
    }

    /** The level directly below the root; for the root its own. */
    public Level branch() {
        return path[Math.min(1, depth())].level;
    }

    /** Whether the scope belongs to a member or to the operator. Anybody can create any number of the others. */
    public boolean isReserved() {
        return branch() == Level.MEMBERS || branch() == Level.OPERATOR;
    }

    /** Whether the scope is, or is within, that of a member's validator. */
    public boolean isValidator() {
        return depth() >= 3 && path[3].level == Level.VALIDATOR;
    }

    /** The name of the member that the scope is, or is within. */
    public Optional<String> memberName() {
        return depth() >= 2 && path[2].level == Level.MEMBER ? Optional.of(path[2].name) : Optional.empty();
    }

    Level level() {
        return level;
    }

    /** Returns the number of ancestors. */
    int depth() {
        return path.length - 1;
    }

    /** Returns the ancestor at a depth: the root at 0, and this scope at its own. */
    ResourceScope at(int depth) {
        return path[depth];
    }

    /** Returns whether this is the other scope, or below it. */
    boolean isWithin(ResourceScope other) {
        return other.depth() <= depth() && path[other.depth()].equals(other);
    }

    @Override
    public boolean equals(Object other) {
        return other == this
                || (other instanceof ResourceScope that
                        && hash == that.hash
                        && level == that.level
                        && name.equals(that.name)
                        && (level == Level.NODE || parent().equals(that.parent())));
    }

    /** The scope above; for the root itself. */
    public ResourceScope parent() {
        return path[Math.max(0, depth() - 1)];
    }

    @Override
    public int compareTo(ResourceScope other) {
        int order = level == other.level ? name.compareTo(other.name) : level.compareTo(other.level);
        return order != 0 || level == Level.NODE ? order : parent().compareTo(other.parent());
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        String own = name.isEmpty() ? level.label() : name;
        return depth() <= 1 ? own : parent() + "/" + own;
    }
}
