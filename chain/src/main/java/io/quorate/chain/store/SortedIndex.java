package io.quorate.chain.store;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.ChainProto.IndexPage;
import io.quorate.chain.state.Overlay;
import io.quorate.protocol.port.ReadableState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * The keys of a sorted table, as a B+ tree. Its pages are proven entries, so its layout, and with it the work of each
 * access, is the same on every node. A full page splits; a page is removed once it is empty, and never merged. The
 * height is therefore logarithmic in the number of insertions. An instance serves one change.
 */
final class SortedIndex {
    private static final int MAX_KEYS = 16;
    private static final long ROOT = 0;
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private final Overlay state;
    private final Table<?> table;
    private final Node root;
    private long lastPage;

    /** A page with lists that can be changed. */
    private record Node(long number, List<ByteString> keys, List<Long> children) {
        Node {
            keys = new ArrayList<>(keys);
            children = new ArrayList<>(children);
        }
    }

    SortedIndex(Overlay state, Table<?> table) {
        IndexPage page = read(state, table, ROOT);
        this.state = state;
        this.table = table;
        this.root = new Node(ROOT, page.getKeysList(), page.getChildrenList());
        this.lastPage = page.getLastPage();
    }

    /** Up to {@code limit} keys, ascending, of those that begin with a prefix and are not below {@code from}. */
    static List<String> keys(ReadableState state, Table<?> table, String prefix, String from, int limit) {
        ByteString common = ByteString.copyFromUtf8(prefix);
        ByteString lowest = Collections.max(List.of(common, ByteString.copyFromUtf8(from)), ORDER);
        List<String> found = new ArrayList<>();
        Deque<Long> pending = new ArrayDeque<>(List.of(ROOT));
        while (found.size() < limit && !pending.isEmpty()) {
            IndexPage page = read(state, table, pending.pop());
            if (page.getChildrenCount() == 0) {
                for (ByteString key : page.getKeysList()) {
                    if (ORDER.compare(key, lowest) < 0) {
                        continue;
                    }
                    // The keys with a prefix are adjacent, so none follows the first key that lacks it.
                    if (found.size() == limit || !key.startsWith(common)) {
                        return found;
                    }
                    found.add(key.toStringUtf8());
                }
            }
            int first = position(page.getKeysList(), lowest);
            for (int at = page.getChildrenCount() - 1; at >= first; at--) {
                pending.push(page.getChildren(at));
            }
        }
        return found;
    }

    /** Adds a key that is absent. */
    void add(String key) {
        long pagesBefore = lastPage;
        insert(root, ByteString.copyFromUtf8(key));
        if (root.keys.size() > MAX_KEYS) {
            Node above = new Node(ROOT, List.of(), List.of(++lastPage));
            split(above, 0, new Node(lastPage, root.keys, root.children));
            write(above);
        } else if (root.children.isEmpty() || lastPage != pagesBefore) {
            write(root);
        }
    }

    /** Returns whether the node has changed; the caller writes it. */
    private boolean insert(Node node, ByteString key) {
        int at = position(node.keys, key);
        if (node.children.isEmpty()) {
            node.keys.add(at, key);
            return true;
        }
        Node child = child(node, at);
        if (insert(child, key)) {
            if (child.keys.size() > MAX_KEYS) {
                split(node, at, child);
                return true;
            }
            write(child);
        }
        return false;
    }

    private void split(Node parent, int at, Node full) {
        int middle = full.keys.size() / 2;
        boolean leaf = full.children.isEmpty();
        int leftChildren = leaf ? 0 : middle + 1;
        write(new Node(full.number, full.keys.subList(0, middle), full.children.subList(0, leftChildren)));
        write(new Node(
                ++lastPage,
                full.keys.subList(leaf ? middle : middle + 1, full.keys.size()),
                full.children.subList(leftChildren, full.children.size())));
        parent.keys.add(at, full.keys.get(middle));
        parent.children.add(at + 1, lastPage);
    }

    /** Removes a key that is present. */
    void remove(String key) {
        delete(root, ByteString.copyFromUtf8(key));
    }

    /** Returns whether the node is gone. */
    private boolean delete(Node node, ByteString key) {
        int at = position(node.keys, key);
        if (!node.children.isEmpty()) {
            if (!delete(child(node, at), key)) {
                return false;
            }
            node.children.remove(at);
        }
        if (!node.keys.isEmpty()) {
            node.keys.remove(Math.max(0, at - 1));
        }
        if (node.keys.isEmpty() && node.children.isEmpty()) {
            state.delete(TableKeys.indexPage(table, node.number));
            return true;
        }
        write(node);
        return false;
    }

    /** The number of keys that are not above this one. */
    private static int position(List<ByteString> keys, ByteString key) {
        int found = Collections.binarySearch(keys, key, ORDER);
        return found >= 0 ? found + 1 : -found - 1;
    }

    private Node child(Node parent, int at) {
        long number = parent.children.get(at);
        IndexPage page = read(state, table, number);
        return new Node(number, page.getKeysList(), page.getChildrenList());
    }

    private static IndexPage read(ReadableState state, Table<?> table, long number) {
        IndexPage empty = IndexPage.getDefaultInstance();
        return state.get(TableKeys.indexPage(table, number))
                .map(bytes -> Encoding.decode(empty, bytes))
                .orElse(empty);
    }

    private void write(Node node) {
        IndexPage page = IndexPage.newBuilder()
                .addAllKeys(node.keys)
                .addAllChildren(node.children)
                .setLastPage(node.number == ROOT ? lastPage : 0)
                .build();
        state.put(TableKeys.indexPage(table, node.number), Encoding.encode(page));
    }
}
