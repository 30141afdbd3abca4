package io.quorate.storage.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.storage.files.DiskDirectory;
import io.quorate.storage.files.FileDirectory;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kernel gives a read beyond the end of a mapped file the same signal as a read of a bad sector. */
class UnreadableSectorTest {
    /** Enough for the reader to be compiled, which changes when Java raises the error. */
    private static final int READS = 20_000;

    @TempDir
    private Path directory = Path.of("");

    private FileDirectory disk() {
        return new DiskDirectory(directory, false);
    }

    @BeforeEach
    void writeTree() {
        try (TreeStore store = new TreeStore(disk())) {
            byte[] leaf = Arrays.copyOf(Sha256.hash(new byte[0]).toBytes(), Bucket.LEAF_BYTES);
            leaf[Bucket.LEAF_BYTES - 1] = 1;
            store.rebuild(List.of(new LeafChange(leaf)).iterator());
        }
    }

    private void loseSectors() throws IOException {
        Files.write(directory.resolve(TreeFile.name(1)), new byte[0]);
    }

    @Test
    void anUnreadableRecordIsDamageAndLeavesNoErrorForLaterCode() throws IOException {
        try (TreeStore store = new TreeStore(disk())) {
            store.load();
            StoredTree tree = store.acquire();
            for (int i = 0; i < READS; i++) {
                tree.root();
            }
            loseSectors();
            int damaged = 0;
            for (int i = 0; i < READS; i++) {
                try {
                    tree.root();
                } catch (TreeDamageException e) {
                    damaged += e.getMessage().startsWith("cannot read tree-000000001") ? 1 : 0;
                }
            }
            tree.release();
            assertThat(damaged).isEqualTo(READS);
        }
    }

    @Test
    void anUnreadableFooterIsDamage() {
        FileDirectory failing = (FileDirectory) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FileDirectory.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(disk(), arguments);
                    if (result instanceof FileDirectory.Mapping) {
                        loseSectors();
                    }
                    return result;
                });

        try (TreeStore store = new TreeStore(failing)) {
            assertThatThrownBy(store::load)
                    .isInstanceOf(TreeDamageException.class)
                    .hasMessage("tree-000000001 has an unreadable footer");
        }
    }
}
