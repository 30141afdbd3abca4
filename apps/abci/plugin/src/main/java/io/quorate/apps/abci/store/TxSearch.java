package io.quorate.apps.abci.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.crypto.hash.Hash;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * A search for the transactions that have all of some indexed attributes, between two heights inclusive. Attributes of
 * one type of event must be in the same event.
 *
 * @param terms without any, every transaction matches
 * @param skip how many matches precede the page
 * @param limit the size of the page
 * @param maxReads how many index entries may be read. A term has one for each block in which it occurs. The index
 *     does not tell events apart, so terms of one type also cost a read of each transaction that has all terms
 */
public record TxSearch(
        List<EventTerm> terms, long minHeight, long maxHeight, boolean descending, long skip, int limit, int maxReads) {
    /** Every transaction is indexed under this term. It is no application's, because its key has no dot. */
    static final Hash ANY = EventTerm.of("", "").hash();

    /** A long entry counts as one more read for this many of its transactions. */
    private static final int TXS_PER_READ = 256;

    /** A long transaction counts as one more read for this many bytes, with its result. */
    private static final int BYTES_PER_READ = 4_096;

    /** One page, and the number of matches on all pages. */
    public record Matches(List<TxPosition> page, long total) {}

    /** Each term in turn skips to its next block, so the rarest one determines the work. */
    Optional<Matches> run(RocksIterator iterator) throws RocksDBException, InvalidProtocolBufferException {
        boolean readsEvents = EventTerm.mayShareType(terms);
        List<Hash> hashes = terms.isEmpty()
                ? List.of(ANY)
                : terms.stream().map(EventTerm::hash).toList();
        List<TxPosition> page = new ArrayList<>();
        long total = 0;
        long height = descending ? maxHeight : minHeight;
        BitSet common = new BitSet();
        int agreeing = 0;
        for (int turn = 0, reads = 0; reads < maxReads; turn++) {
            long found = seek(iterator, AdapterKeys.term(hashes.get(turn % hashes.size()), height));
            if (found < Math.max(1, minHeight) || found > maxHeight) {
                return Optional.of(new Matches(page, total));
            }
            byte[] entry = iterator.value();
            BitSet indexes = decode(entry);
            reads += 1 + entry.length / Integer.BYTES / TXS_PER_READ;
            agreeing = found == height ? agreeing + 1 : 1;
            if (agreeing > 1) {
                indexes.and(common);
            }
            common = indexes;
            height = found;
            if (agreeing == hashes.size()) {
                for (int index : readsEvents ? common.stream().toArray() : new int[0]) {
                    iterator.seek(AdapterKeys.tx(height, index));
                    // A truncation deletes a block with its terms at once, so the iterator sees both or neither.
                    iterator.status();
                    byte[] stored = iterator.value();
                    reads += 1 + stored.length / BYTES_PER_READ;
                    if (reads >= maxReads) {
                        return Optional.empty();
                    }
                    ExecutedTx tx = ExecutedTx.decode(new TxPosition(height, index), stored);
                    common.set(
                            index,
                            EventTerm.meetInOneEventPerType(terms, tx.result().getEventsList()));
                }
                int[] matches = common.stream().toArray();
                for (long i = Math.max(0, skip - total); i < matches.length && page.size() < limit; i++) {
                    page.add(new TxPosition(height, matches[(int) (descending ? matches.length - 1 - i : i)]));
                }
                total += matches.length;
                height += descending ? -1 : 1;
                agreeing = 0;
            }
        }
        return Optional.empty();
    }

    private long seek(RocksIterator iterator, byte[] key) throws RocksDBException {
        if (descending) {
            iterator.seekForPrev(key);
        } else {
            iterator.seek(key);
        }
        return AdapterKeys.heightAt(iterator, key);
    }

    static byte[] encode(List<Integer> indexes) {
        ByteBuffer value = ByteBuffer.allocate(indexes.size() * Integer.BYTES);
        indexes.forEach(value::putInt);
        return value.array();
    }

    private static BitSet decode(byte[] value) {
        BitSet indexes = new BitSet();
        IntBuffer numbers = ByteBuffer.wrap(value).asIntBuffer();
        while (numbers.hasRemaining()) {
            indexes.set(numbers.get());
        }
        return indexes;
    }
}
