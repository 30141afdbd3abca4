package io.quorate.crypto.merkle;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncrementalMerkleSetTest {

    /** With one random byte, the paths are as deep as they can be, and many hashes come twice. */
    @ParameterizedTest
    @ValueSource(ints = {1, Hash.SIZE})
    void afterAnyAdditionsAndRemovalsItHasTheRootOfItsMembers(int randomBytes) {
        Random random = new Random(randomBytes);
        IncrementalMerkleSet set = new IncrementalMerkleSet();
        List<Hash> members = new ArrayList<>();

        for (int step = 0; step < 300; step++) {
            if (random.nextInt(8) == 0) {
                members.subList(random.nextInt(members.size() + 1), members.size())
                        .clear();
                set.truncate(members.size());
            }
            for (int added = random.nextInt(6); added > 0; added--) {
                byte[] bytes = new byte[Hash.SIZE];
                for (int at = Hash.SIZE - randomBytes; at < Hash.SIZE; at++) {
                    bytes[at] = (byte) random.nextInt();
                }
                boolean isNew = !members.contains(Hash.of(bytes));
                assertThat(set.add(bytes, 0)).isEqualTo(isNew);
                if (isNew) {
                    members.add(Hash.of(bytes));
                }
            }

            assertThat(set.size()).isEqualTo(members.size());
            assertThat(set.root())
                    .as("step %d", step)
                    .isEqualTo(new SparseMerkleSet(members.stream().sorted().toList()).root());
        }
    }
}
