package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import java.util.List;

/**
 * A listed instance that may vote on a decision.
 *
 * @param weight the weight of its vote, fixed when the decision opened; may be 0
 * @param group the number of its group, from 1; 0 if there are no groups
 */
public record Elector(String instance, long weight, int group) {
    private static final int FORMAT = 1;
    private static final int GROUPED_FORMAT = 2;

    /** An elector of a decision without groups. */
    public Elector(String instance, long weight) {
        this(instance, weight, 0);
    }

    /**
     * The stored form of a list: format 1, count 4, then the id and the weight 8 of each elector; or format 2, and each
     * elector has its group 4, too. The state root commits to it.
     */
    public static byte[] toBytes(List<Elector> electors) {
        boolean grouped = electors.stream().anyMatch(elector -> elector.group > 0);
        RecordWriter out = new RecordWriter(64 * electors.size())
                .octet(grouped ? GROUPED_FORMAT : FORMAT)
                .integer(electors.size());
        for (Elector elector : electors) {
            out.text(elector.instance).number(elector.weight);
            if (grouped) {
                out.integer(elector.group);
            }
        }
        return out.toBytes();
    }

    /**
     * Reads the stored form of a list.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static List<Elector> listFromBytes(byte[] bytes) {
        boolean grouped = bytes.length > 0 && bytes[0] == GROUPED_FORMAT;
        return RecordReader.read(bytes, grouped ? GROUPED_FORMAT : FORMAT, in -> {
            List<Elector> electors =
                    in.list(() -> new Elector(in.text(), in.number(), grouped ? group(in.integer()) : 0));
            if (!Electorate.isSize(electors.size())) {
                throw new IllegalArgumentException("no electorate has " + electors.size() + " instances");
            }
            return electors;
        });
    }

    private static int group(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("groups are numbered from 1, not " + number);
        }
        return number;
    }
}
