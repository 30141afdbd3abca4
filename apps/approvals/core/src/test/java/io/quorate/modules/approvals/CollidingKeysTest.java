package io.quorate.modules.approvals;

import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.statements.VoterKey;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.junit.jupiter.api.Test;

/** The author of a policy chooses its keys, and must not thereby make a call cost more than it is charged. */
class CollidingKeysTest {
    private static final int PEOPLE = 96;
    private static final int KEYS = PEOPLE * PolicyVersion.MAX_KEYS;

    /** Its code is inserted into the comparisons of {@link PublicKey}. */
    public static final class Counter {
        public static long comparisons;

        private Counter() {}

        @Advice.OnMethodEnter
        static void count() {
            comparisons++;
        }
    }

    @Test
    void keysWithOneHashCodeCostAFailingCallNoMoreComparisonsThanOtherKeys() throws IOException {
        List<VoterKey> colliding = keys(31);
        assertThat(colliding)
                .extracting(VoterKey::hashCode)
                .containsOnly(colliding.get(0).hashCode());

        assertThat(comparisonsOfAFailingCall(colliding)).isBetween((long) KEYS, 2 * comparisonsOfAFailingCall(keys(1)));
    }

    /** Each bit of a key's number picks the bytes (1, 0) or (0, low). With 31, both add the same to the hash code. */
    private static List<VoterKey> keys(int low) {
        return IntStream.range(0, KEYS)
                .<VoterKey>mapToObj(number -> {
                    byte[] address = PublicKey.of(new byte[1_952]).address().toBytes();
                    for (int bit = 0; bit < 9; bit++) {
                        int set = (number >> bit) & 1;
                        address[2 + 2 * bit] = (byte) set;
                        address[3 + 2 * bit] = (byte) ((1 - set) * low);
                    }
                    return new VoterKey.PostQuantum(PublicKey.of(address));
                })
                .toList();
    }

    private static long comparisonsOfAFailingCall(List<VoterKey> keys) throws IOException {
        PolicyChain chain = new PolicyChain();
        Opening amendment = chain.open(chain.amendment("many", next -> addPeople(next.getGroupsBuilder(0), keys)));
        ClassReloadingStrategy reloading = ClassReloadingStrategy.of(ByteBuddyAgent.install());
        new ByteBuddy()
                .redefine(PublicKey.class)
                .visit(Advice.to(Counter.class).on(namedOneOf("equals", "compareTo")))
                .make()
                .load(PublicKey.class.getClassLoader(), reloading);
        try {
            Counter.comparisons = 0;
            assertThat(chain.prune(amendment)).isNotEqualTo(PolicyChain.OK);
            return Counter.comparisons;
        } finally {
            reloading.reset(PublicKey.class);
        }
    }

    private static void addPeople(Group.Builder group, List<VoterKey> keys) {
        for (int number = 0; number < PEOPLE; number++) {
            Person.Builder person = group.addPeopleBuilder().setName("person" + number);
            keys.subList(number * PolicyVersion.MAX_KEYS, (number + 1) * PolicyVersion.MAX_KEYS)
                    .forEach(key -> person.addKeys(PolicyKeys.encode(key)));
        }
    }
}
