package io.quorate.storage.rocks;

/**
 * A part of the database that could not be read.
 *
 * @param part the name of a table file, or of a column if the file is unknown
 * @param detail the error, which may name paths
 * @param corrupt whether the data was read and is wrong. Otherwise the system returned an error, and the data may be
 *     intact
 */
public record DatabaseDamage(String part, String detail, boolean corrupt) {
    /** What to do about a database that is proven to be corrupt. Follows a mention of its directory. */
    public static final String REPLACE = "if other nodes hold the chain, move that directory away and start again"
            + " (with --sync snapshot if they prune), and keep it until this node has caught up; leave journal, keystore"
            + " and journal.id as they are. If it is the only copy, see docs/operate/storage.md, A damaged database";
}
