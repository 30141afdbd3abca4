package io.quorate.protocol.limits;

import static io.quorate.protocol.limits.Hosts.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.limits.ResourceScope.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** limits.md, Limits: nobody can keep others out by taking all that there is. */
class CapacityTest {
    private final List<String> evicted = new ArrayList<>();
    private Capacity slots = new Capacity(Limit.ofCallers(4));

    private Optional<Lease> take(ResourceScope scope, String name) {
        return slots.reserve(scope, 1, () -> evicted.add(name));
    }

    private Lease busy(String network, String name) {
        return take(host(network, 0), name).orElseThrow();
    }

    private void idle(String network, String name) {
        busy(network, name).mark(Lease.State.IDLE);
    }

    private void handshake(String address) {
        // The ranges are those of AddressRange: two groups for the network, and four for the host.
        List<String> groups = List.of(address.split("[.:]", -1));
        take(
                        ResourceScope.handshake(
                                groups.subList(0, 2).toString(),
                                groups.subList(0, 4).toString()),
                        address)
                .orElseThrow()
                .mark(Lease.State.IDLE);
    }

    @Test
    void oneHostMayUseAllSlotsWhileNobodyElseNeedsThem() {
        IntStream.range(0, 4).forEach(i -> busy("a", "a" + i));

        assertThat(take(host("a", 0), "a4")).isEmpty();
        assertThat(evicted).isEmpty();
    }

    @Test
    void theLargestSiblingLosesItsLongestIdleSlot() {
        busy("a", "a0");
        Lease once = busy("a", "a1");
        idle("a", "a2");
        idle("b", "b0");
        once.mark(Lease.State.IDLE);

        busy("c", "c0");
        busy("d", "d0");

        assertThat(evicted).containsExactly("a2", "a1");
    }

    @Test
    void aSlotInUseIsEvictedWhenNoneIsIdle() {
        IntStream.range(0, 4).forEach(i -> busy("a", "a" + i));

        busy("b", "b0");
        busy("b", "b1");

        assertThat(evicted).containsExactly("a0", "a1");
        assertThat(take(host("b", 0), "b2")).as("both have the same number").isEmpty();
    }

    @Test
    void theLargestSiblingReplacesItsOwnSlotsEndedOnesFirst() {
        idle("b", "b0");
        idle("a", "idle");
        busy("a", "in use");
        busy("a", "ended").mark(Lease.State.ENDED);

        busy("a", "a3");
        busy("a", "a4");

        assertThat(evicted).containsExactly("ended", "idle");
    }

    /** Whoever has an IPv6 network has many hosts. */
    @Test
    void manyHostsOfOneNetworkDoNotKeepOthersOut() {
        slots = new Capacity(Limit.ofCallers(20));
        IntStream.range(0, 20).forEach(number -> take(host("many", number), "many"));
        evicted.clear();

        IntStream.range(0, 5).forEach(i -> busy("other", "other"));

        assertThat(evicted).hasSize(5).containsOnly("many");
    }

    @Test
    void aTenthOfTheCapacityIsReservedForTheOperator() {
        slots = new Capacity(Limit.ofCallers(20));
        IntStream.range(0, 20).forEach(i -> busy("network " + i, "public"));

        assertThat(take(ResourceScope.LOCAL, "operator")).isPresent();
        assertThat(take(ResourceScope.LOCAL, "operator")).isPresent();
        IntStream.range(20, 60).forEach(i -> busy("network " + i, "public"));

        assertThat(evicted).containsOnly("public");
        assertThat(slots.used()).isEqualTo(20);
    }

    @Test
    void silentConnectionsOfOneNetworkDisplaceOnlyEachOther() {
        for (String address : List.of("10.1.0.1", "10.2.0.1", "10.2.0.2", "10.3.0.1", "10.4.0.1")) {
            handshake(address);
        }
        assertThat(evicted).containsExactly("10.2.0.1");

        for (int i = 3; i < 100; i++) {
            handshake("10.2.0." + i);
        }
        assertThat(evicted).hasSize(98).allMatch(address -> address.startsWith("10.2."));
        assertThat(slots.used()).isEqualTo(4);
    }

    @Test
    void withinANetworkTheLargestHostLosesASlot() {
        handshake("2001:db8:1:1::1");
        handshake("2001:db8:1:2::1"); // a host can use all addresses of its /64
        handshake("2001:db8:1:2::2");
        handshake("2001:db8:1:3::1");
        handshake("2001:db8:1:4::1");

        assertThat(evicted).containsExactly("2001:db8:1:2::1");
    }

    @Test
    void aMemberWithManyConnectionsHasOneShareOfWhichItsValidatorHasHalf() {
        slots = new Capacity(Limit.of(Level.MEMBERS, 40));
        IntStream.range(0, 100).forEach(i -> take(ResourceScope.nodesOf("eve").connection("" + i), "node"));

        assertThat(taken(ResourceScope.validatorOf("bob").connection("1"))).isEqualTo(20);
        assertThat(taken(ResourceScope.validatorOf("eve").connection("v"))).isEqualTo(10);
        assertThat(evicted).containsOnly("node");
    }

    private long taken(ResourceScope scope) {
        return IntStream.range(0, 100)
                .filter(i -> take(scope, scope.toString()).isPresent())
                .count();
    }

    @Test
    void aLongLeaseEvictsAsManyShortOnesAsItNeeds() {
        slots = new Capacity(Limit.of(Level.PUBLIC, 10));
        IntStream.range(0, 8).forEach(i -> busy("a", "a" + i));

        assertThat(slots.reserve(host("b", 0), 4)).isPresent();

        assertThat(evicted).containsExactly("a0", "a1");
    }

    @Test
    void theFreePartOfALeaseIsNotCounted() {
        Capacity bytes = new Capacity(Limit.of(Level.NODE, 100));
        Lease first = bytes.open(ResourceScope.LOCAL, 10);
        Lease second = bytes.open(host("a", 0), 10);

        assertThat(first.tryReserve(100)).isTrue();
        assertThat(first.tryReserve(1)).isFalse();
        assertThat(second.tryReserve(19)).isTrue();
        assertThat(second.tryReserve(1)).isFalse();
        assertThat(bytes.open(ResourceScope.LOCAL, 10).tryReserve(10))
                .as("free")
                .isTrue();
        first.release(60);
        assertThat(bytes.used()).isEqualTo(39);
        assertThat(second.tryReserve(50)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theBuffersOfOneTokenAndOfThePublicLeaveRoomForAnotherToken(boolean tokenFirst) {
        Capacity bytes = new Capacity(Limit.ofCallers(10_000));
        IntFunction<ResourceScope> token = i -> ResourceScope.client("eve");
        IntFunction<ResourceScope> anonymous = i -> host("network " + i % 10, 0);

        for (var scopes : tokenFirst ? List.of(token, anonymous) : List.of(anonymous, token)) {
            IntStream.range(0, 1_000)
                    .forEach(i -> bytes.open(scopes.apply(i), 0).tryReserve(10));
        }

        assertThat(bytes.used()).isEqualTo(9_900);
        assertThat(bytes.open(ResourceScope.client("shop"), 0).tryReserve(90)).isTrue();
    }

    @Test
    void closedLeaseCannotAcquireOrRelease() {
        Lease first = busy("a", "a0");
        busy("a", "a1");

        first.close();
        first.close();
        first.release(1);

        assertThat(first.tryReserve(1)).isFalse();
        assertThat(slots.used()).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"PARTIAL_MESSAGES", "CONSENSUS_QUEUE", "BULK_QUEUE", "SEND_QUEUE"})
    void aFloodOfThePublicIsBoundedAndLeavesAMemberRoomForTheLongestMessage(Resource resource) {
        LimitTree tree = new LimitTree(WorkClocks.of(() -> 0));
        Capacity memory = tree.capacity(resource);

        IntStream.range(0, 200).forEach(i -> memory.reserve(host("network " + i, 0), 1 << 20));

        assertThat(memory.used()).isEqualTo(resource.limit().amounts().get(Level.PUBLIC));
        assertThat(memory.reserve(ResourceScope.validatorOf("bob"), 12 << 20)).isPresent();
        assertThat(tree.exceeded()).singleElement().matches(counted -> counted.branch() == Level.PUBLIC);
    }

    @Test
    void usageEqualsTheSumOfLeasesAndStaysWithinTheLimitUnderRandomOperations() {
        long seed = 45;
        Random random = new Random(seed);
        Capacity bytes = new Capacity(Limit.ofCallers(1_000));
        List<Lease> leases = new ArrayList<>();
        for (int round = 0; round < 2_000; round++) {
            ResourceScope scope =
                    random.nextInt(5) == 0 ? ResourceScope.LOCAL : host("n" + random.nextInt(4), random.nextInt(3));
            leases.add(random.nextBoolean() ? bytes.open(scope, () -> {}) : bytes.open(scope, random.nextInt(9)));
            Lease any = leases.get(Math.max(0, leases.size() - 1 - random.nextInt(30)));
            switch (random.nextInt(4)) {
                case 0 -> any.close();
                case 1 -> any.mark(Lease.State.values()[random.nextInt(3)]);
                default -> any.resize(random.nextInt(200));
            }
            if (leases.size() > 40) {
                leases.remove(0).close();
            }
            assertThat(bytes.used())
                    .as("seed %d round %d", seed, round)
                    .isEqualTo(leases.stream().mapToLong(Lease::counted).sum())
                    .isLessThanOrEqualTo(1_000);
        }
    }
}
