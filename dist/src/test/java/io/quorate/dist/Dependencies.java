package io.quorate.dist;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Edge;
import io.quorate.cli.SourceTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The dependencies that ArchUnit finds in class files, and those on Quorate's classes that only the sources show. The
 * compiler copies the value of a constant into the class that uses it, so ArchUnit alone misses that use.
 */
final class Dependencies {
    /** The full name of a top-level class, in an import or in code. After a quotation mark it is only a string. */
    private static final Pattern NAME = Pattern.compile("io\\.quorate(?<!\"io\\.quorate)(\\.[a-z0-9]+)+\\.[A-Z]\\w*");

    private static final Pattern COMMENT_LINE = Pattern.compile("\\s*(//|/?\\*)");

    private final Map<JavaClass, List<Use>> uses = new HashMap<>();

    /** A dependency of one class on another, which is also an edge between their packages. */
    record Use(JavaClass origin, JavaClass target, String description) implements Edge<String> {
        @Override
        public String getOrigin() {
            return origin.getPackageName();
        }

        @Override
        public String getTarget() {
            return target.getPackageName();
        }
    }

    Dependencies(JavaClasses classes) {
        for (JavaClass origin : classes) {
            List<Use> found = new ArrayList<>();
            origin.getDirectDependenciesFromSelf()
                    .forEach(use -> found.add(new Use(origin, use.getTargetClass(), use.getDescription())));
            uses.put(origin, found);
        }
        for (Path file : SourceTree.files(".*/src/main/java/.*\\.java")) {
            String name =
                    file.toString().replaceAll(".*/src/main/java/|\\.java$", "").replace('/', '.');
            if (classes.contain(name)) {
                JavaClass origin = classes.get(name);
                namesIn(SourceTree.read(file))
                        .filter(classes::contain)
                        .map(target -> new Use(origin, classes.get(target), file + " names " + target))
                        .forEach(uses.get(origin)::add);
            }
        }
    }

    /** The classes of Quorate that a source file imports, or uses by their full names. */
    static Stream<String> namesIn(String source) {
        return source.lines()
                .filter(line -> line.contains("io.quorate.")
                        && !COMMENT_LINE.matcher(line).lookingAt())
                .flatMap(line -> NAME.matcher(line).results())
                .map(MatchResult::group);
    }

    Stream<Use> all() {
        return uses.values().stream().flatMap(List::stream);
    }

    /** Replaces ArchUnit's {@code dependOnClassesThat}, in a rule that begins with {@code noClasses()}. */
    ArchCondition<JavaClass> on(DescribedPredicate<? super JavaClass> forbidden) {
        return reporting("depend on classes that " + forbidden.getDescription(), forbidden, true);
    }

    /** Replaces ArchUnit's {@code onlyDependOnClassesThat}. */
    ArchCondition<JavaClass> onlyOn(DescribedPredicate<? super JavaClass> allowed) {
        return reporting("only depend on classes that " + allowed.getDescription(), allowed.negate(), false);
    }

    private ArchCondition<JavaClass> reporting(String text, Predicate<? super JavaClass> targets, boolean satisfied) {
        return new ArchCondition<>(text) {
            @Override
            public void check(JavaClass origin, ConditionEvents events) {
                uses.get(origin).stream()
                        .filter(use -> targets.test(use.target()))
                        .forEach(use -> events.add(new SimpleConditionEvent(origin, satisfied, use.description())));
            }
        };
    }

    /** The cycles between packages, with one example of a dependency for each step. */
    List<List<String>> packageCycles() {
        Set<String> packages = new TreeSet<>();
        uses.keySet().forEach(type -> packages.add(type.getPackageName()));
        Map<String, Use> edges = new TreeMap<>();
        all().filter(use ->
                        packages.contains(use.getTarget()) && !use.getTarget().equals(use.getOrigin()))
                .forEach(use -> edges.putIfAbsent(use.getOrigin() + " " + use.getTarget(), use));
        return CycleDetector.detectCycles(packages, edges.values()).stream()
                .map(cycle -> cycle.getEdges().stream().map(Use::description).toList())
                .toList();
    }
}
