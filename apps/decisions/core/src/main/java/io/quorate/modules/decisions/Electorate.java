package io.quorate.modules.decisions;

import java.util.Comparator;
import java.util.List;

/** Who may vote on a decision. Immutable. */
public sealed interface Electorate {
    /** The largest electorate. */
    int MAX_SIZE = 1000;

    int size();

    /** The instances that may vote, in the order of their ids; none if the electorate is open. */
    List<String> instances();

    /** The number of an instance's group, from 1; 0 if there are no groups. */
    default int groupOf(String instance) {
        return 0;
    }

    static boolean isSize(int size) {
        return size >= 1 && size <= MAX_SIZE;
    }

    /**
     * An open electorate: the first registered instances that vote or commit.
     *
     * @param total number of instances, 1 to {@link #MAX_SIZE}
     */
    record Open(int total) implements Electorate {
        public Open {
            requireSize(total, "totalInstances is");
        }

        @Override
        public int size() {
            return total;
        }

        @Override
        public List<String> instances() {
            return List.of();
        }
    }

    /**
     * A fixed list of instances.
     *
     * @param instances 1 to {@link #MAX_SIZE} ids, kept sorted
     */
    record Listed(List<String> instances) implements Electorate {
        public Listed {
            requireSize(instances.size(), "an electorate lists");
            instances = instances.stream().sorted().toList();
            requireDifferent(instances);
        }

        @Override
        public int size() {
            return instances.size();
        }
    }

    /**
     * Fixed groups of instances, such as one for each organisation (ledger.md, Groups).
     *
     * @param groups their ids; kept sorted, and the groups in the order of their first ids
     * @param required number of groups that a value needs
     * @param perGroup number of votes for the value that make a group count
     */
    record Grouped(List<List<String>> groups, int required, int perGroup) implements Electorate {
        /** Maximum number of instances in all groups together, since every vote reads the counts of all groups. */
        public static final int MAX_INSTANCES = 100;

        public Grouped {
            if (groups.stream().anyMatch(List::isEmpty)) {
                throw new IllegalArgumentException("a group has no instance");
            }
            int size = groups.stream().mapToInt(List::size).sum();
            if (size == 0 || size > MAX_INSTANCES) {
                throw new IllegalArgumentException(
                        "groups have from 1 to " + MAX_INSTANCES + " instances together, not " + size);
            }
            groups = groups.stream()
                    .map(group -> group.stream().sorted().toList())
                    .sorted(Comparator.comparing(group -> group.getFirst()))
                    .toList();
            requireDifferent(sorted(groups));
            if (required < 1 || required > groups.size()) {
                throw new IllegalArgumentException(
                        "of " + groups.size() + " groups, 1 to " + groups.size() + " can be required, not " + required);
            }
            int smallest = groups.stream().mapToInt(List::size).min().orElseThrow();
            if (perGroup < 1 || perGroup > smallest) {
                throw new IllegalArgumentException("the smallest group has " + smallest + " instances, so from 1 to "
                        + smallest + " votes per group can be required, not " + perGroup);
            }
        }

        private static List<String> sorted(List<List<String>> groups) {
            return groups.stream().flatMap(List::stream).sorted().toList();
        }

        @Override
        public int size() {
            return groups.stream().mapToInt(List::size).sum();
        }

        @Override
        public List<String> instances() {
            return sorted(groups);
        }

        @Override
        public int groupOf(String instance) {
            for (int i = 0; i < groups.size(); i++) {
                if (groups.get(i).contains(instance)) {
                    return i + 1;
                }
            }
            throw new IllegalArgumentException("the instance is in no group");
        }
    }

    private static void requireDifferent(List<String> sorted) {
        for (int i = 1; i < sorted.size(); i++) {
            if (sorted.get(i).equals(sorted.get(i - 1))) {
                throw new IllegalArgumentException("an electorate lists an instance twice");
            }
        }
    }

    private static void requireSize(int size, String what) {
        if (!isSize(size)) {
            throw new IllegalArgumentException(what + " from 1 to " + MAX_SIZE + ", not " + size);
        }
    }
}
