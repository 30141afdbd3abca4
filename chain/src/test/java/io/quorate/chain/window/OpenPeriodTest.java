package io.quorate.chain.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.SparseMerkleSet;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ids are given by their numbers. */
class OpenPeriodTest {
    private final OpenPeriod period = new OpenPeriod();

    @Test
    void theLastBlockOfAPeriodFindsAllEarlierIdsHashed() {
        period.add(0, ids(1, 2));
        period.add(2, ids(3));
        assertRoot(3, 1, 2, 3);

        period.add(0, ids(4));
        period.add(1, ids(5, 6));
        assertRoot(3, 4, 5, 6);
    }

    @Test
    void aBlockReplacesItsSibling() {
        period.add(0, ids(1));
        period.add(1, ids(2, 3));
        period.add(1, ids(3, 4));

        assertRoot(3, 1, 3, 4);
    }

    @Test
    void ifTheEarlierSiblingIsContinuedItsIdsAreHashedAgain() {
        period.add(0, ids(1));
        period.add(1, ids(2));
        period.add(1, ids(3));
        period.add(2, ids(3, 4));
        period.add(4, ids(5));

        assertRoot(1, 1, 2, 3, 4, 5);
    }

    @Test
    void afterARestartTheWholePeriodIsHashedAtItsEnd() {
        period.add(2, ids(3));

        assertRoot(0, 1, 2, 3);
    }

    @Test
    void aPeriodWithoutIdsHasTheEmptyRootWhateverCameBefore() {
        period.add(0, ids(1));

        assertThat(period.root(ids())).isEqualTo(Hash.ZERO);
    }

    private void assertRoot(int hashedBefore, int... numbers) {
        assertThat(period.hashed(ids(numbers))).isEqualTo(hashedBefore);
        assertThat(period.root(ids(numbers)))
                .isEqualTo(new SparseMerkleSet(IntStream.of(numbers)
                                .mapToObj(OpenPeriodTest::id)
                                .sorted()
                                .toList())
                        .root());
    }

    private static Hash id(int number) {
        return Sha256.hash(new byte[] {(byte) number});
    }

    private static byte[] ids(int... numbers) {
        ByteBuffer ids = ByteBuffer.allocate(numbers.length * Hash.SIZE);
        IntStream.of(numbers).forEach(number -> ids.put(id(number).toBytes()));
        return ids.array();
    }
}
