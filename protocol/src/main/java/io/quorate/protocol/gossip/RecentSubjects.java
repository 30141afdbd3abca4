package io.quorate.protocol.gossip;

import io.quorate.protocol.types.Subject;
import java.util.ArrayDeque;
import java.util.Deque;

/** The subjects that were added last. Beyond its capacity the oldest is dropped. */
final class RecentSubjects {
    private static final int CAPACITY = 64;

    /** The newest comes first, because it is looked for most often. */
    private final Deque<Subject> subjects = new ArrayDeque<>(2);

    void add(Subject subject) {
        subjects.addFirst(subject);
        if (subjects.size() > CAPACITY) {
            subjects.removeLast();
        }
    }

    boolean contains(Subject subject) {
        return subjects.contains(subject);
    }
}
