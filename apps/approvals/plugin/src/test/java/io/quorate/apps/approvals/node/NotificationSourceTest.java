package io.quorate.apps.approvals.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.apps.approvals.node.notify.AttemptKey;
import io.quorate.apps.approvals.node.notify.StateReading;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.rpc.FakeNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which attempts a reading for notifications has (notifications.md, What is announced). */
@Tag("full")
class NotificationSourceTest extends ApprovalFixture {
    @Test
    void readingsGoRoundAllAttemptsAndAlwaysHaveThoseThatWaitOrAreAskedFor() {
        FakeNode node = new FakeNode();
        start(node);
        Set<AttemptKey> all = new HashSet<>();
        for (int index = 0; index < 110; index++) {
            open(policy.request("v" + index), "ben", "cat");
            all.add(new AttemptKey(policy.name(), false, "v" + index, 1));
        }
        open(policy.request("waits"));
        AttemptKey waits = new AttemptKey(policy.name(), false, "waits", 1);
        all.add(waits);
        NotificationSource source = new NotificationSource(
                node, DevelopmentKeys.ALICE.operator().publicKey(), List.of(new PolicyReference(policy.pin())));

        Set<AttemptKey> first = keys(source.read(Set.of()));
        Set<AttemptKey> second = keys(source.read(Set.of()));

        assertThat(first).contains(waits).hasSizeBetween(100, 101);
        assertThat(second).contains(waits).hasSizeBetween(11, 12);
        assertThat(all).allMatch(key -> first.contains(key) || second.contains(key));
        assertThat(keys(source.read(Set.of()))).isEqualTo(first);
        StateReading whole = source.read(all);
        assertThat(keys(whole)).isEqualTo(all);
        assertThat(whole.attempts().stream().flatMap(attempt -> attempt.awaited().stream()))
                .containsExactly("ann");
    }

    private static Set<AttemptKey> keys(StateReading reading) {
        Set<AttemptKey> keys = new HashSet<>();
        reading.attempts().forEach(attempt -> keys.add(AttemptKey.of(attempt.summary())));
        return keys;
    }
}
