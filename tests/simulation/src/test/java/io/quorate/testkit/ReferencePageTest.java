package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.ChainModule;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.Rules;
import io.quorate.simulator.module.ModuleWorkload;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The reference for module authors has a section for each public type of the module interface and of the test kit. Its
 * table has a row for each public method and constant, with the names of the parameters, and for nothing else.
 */
class ReferencePageTest {
    private static final Path PAGE = Path.of("../../docs/build/module-reference.md");
    private static final Pattern HEADING = Pattern.compile("### ([\\w.]+)");
    private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\|.*\\w.* \\|");
    private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString");

    @Test
    void thePageDescribesEveryTypeAndMemberAndNoOthers() throws Exception {
        List<Class<?>> types = new ArrayList<>();
        types.addAll(typesBeside(ChainModule.class, "chain"));
        types.addAll(typesBeside(ModuleTester.class, "testkit"));
        types.addAll(
                List.of(ModuleWorkload.class, ModuleWorkload.Step.class, Decisions.class, Decision.class, Rules.class));
        Map<String, Set<String>> page = page();

        assertThat(page.keySet())
                .as("the sections of %s", PAGE)
                .containsExactlyInAnyOrderElementsOf(
                        types.stream().map(ReferencePageTest::name).toList());
        assertThat(types)
                .allSatisfy(type -> assertThat(page.get(name(type)))
                        .as("the rows of %s in %s", name(type), PAGE)
                        .containsExactlyInAnyOrderElementsOf(members(type)));
    }

    /** The public types in the package of a class, with their nested types. */
    private static List<Class<?>> typesBeside(Class<?> known, String module)
            throws IOException, ClassNotFoundException {
        String prefix = known.getPackageName() + ".";
        List<Class<?>> types = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../..", module, "src/main/java", prefix.replace('.', '/')))) {
            for (Path file :
                    files.filter(each -> !each.endsWith("package-info.java")).toList()) {
                Class<?> type =
                        Class.forName(prefix + file.getFileName().toString().replace(".java", ""));
                if (Modifier.isPublic(type.getModifiers())) {
                    types.add(type);
                    types.addAll(List.of(type.getClasses()));
                }
            }
        }
        return types;
    }

    private static String name(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    private static Set<String> members(Class<?> type) {
        Stream<String> methods = Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .filter(method -> !OF_OBJECT.contains(method.getName()))
                .map(ReferencePageTest::signature);
        Stream<String> constants = Stream.of(type.getDeclaredFields())
                .filter(field -> Modifier.isPublic(field.getModifiers()))
                .map(Field::getName);
        return Stream.concat(methods, constants).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String signature(Method method) {
        return Stream.of(method.getParameters())
                .map(Parameter::getName)
                .collect(Collectors.joining(", ", method.getName() + "(", method.isVarArgs() ? "...)" : ")"));
    }

    /** The first cells of the rows under each heading of the third level. */
    private static Map<String, Set<String>> page() throws IOException {
        Map<String, Set<String>> sections = new TreeMap<>();
        Set<String> rows = new TreeSet<>();
        for (String line : Files.readAllLines(PAGE)) {
            Matcher heading = HEADING.matcher(line);
            Matcher row = ROW.matcher(line);
            if (line.startsWith("#")) {
                rows = new TreeSet<>();
            }
            if (heading.matches()) {
                sections.put(heading.group(1), rows);
            } else if (row.matches()) {
                rows.add(row.group(1));
            }
        }
        return sections;
    }
}
