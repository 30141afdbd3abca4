package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.RuntimeVersion;
import io.quorate.api.module.rules.JarReferences;
import io.quorate.api.module.rules.SharedClasses;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Module jars see what they saw in 0.3.0: see compatibility.md, What module jars see. */
class SharedClassesTest {
    /**
     * The shared classes of 0.3.0 with their public and protected members but without code, and the names of the
     * withdrawn ones. It is never recorded again.
     */
    private final Map<String, byte[]> baseline;

    private final List<String> withdrawn;

    SharedClassesTest() throws IOException {
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("shared-0.3.0.jar.gz"))) {
            baseline = new TreeMap<>(JarFiles.unpack(in.readAllBytes()));
        }
        withdrawn = new String(baseline.remove("withdrawn.txt"), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    @Test
    void nothingThatJarsSeeIsRemovedChangedOrAdded() throws IOException {
        Map<String, byte[]> current = new TreeMap<>();
        for (String name : SharedClasses.SHARED) {
            String file = name.replace('.', '/') + ".class";
            try (InputStream in = getClass().getResourceAsStream("/" + file)) {
                assertThat(in).as("the shared class %s", name).isNotNull();
                current.put(file, in.readAllBytes());
            }
        }

        String changes = changes(baseline, current);

        assertThat(changes)
                .withFailMessage(
                        "Module jars would have other results than on 0.3.0. Undo these changes, and put new code"
                                + " into a class that is not shared:%n%s",
                        changes)
                .isEmpty();
    }

    @Test
    void theCheckerReportsARemovedMethodAndAnAddedOne() throws IOException {
        String file = "io/quorate/chain/module/Names.class";
        ClassFile files = ClassFile.of();
        byte[] changed = files.transformClass(
                files.parse(baseline.get(file)),
                ClassTransform.dropping(member -> member instanceof MethodModel method
                        && method.methodName().equalsString("local")));
        Map<String, byte[]> with = Map.of(file, baseline.get(file));
        Map<String, byte[]> without = Map.of(file, changed);

        assertThat(changes(with, without)).containsPattern("REMOVED METHOD.* local\\(");
        assertThat(changes(without, with)).containsPattern("NEW METHOD.* local\\(");
    }

    @Test
    void everyOtherClassThatJarsSawIsWithdrawn() {
        assertThat(SharedClasses.WITHDRAWN).containsExactlyInAnyOrderElementsOf(withdrawn);
    }

    @Test
    void noJarCanReplaceASharedOrWithdrawnClass() {
        assertThat(SharedClasses.SHARED).allMatch(SharedClasses::isReserved);
        assertThat(SharedClasses.WITHDRAWN).allMatch(SharedClasses::isReserved);
    }

    @Test
    void noSharedDeclarationNeedsAWithdrawnClass() {
        assertThat(baseline)
                .allSatisfy((file, bytes) ->
                        assertThat(JarReferences.of(bytes)).as(file).doesNotContainAnyElementsOf(withdrawn));
    }

    @Test
    void protobufHasTheVersionThatJarsSaw() {
        assertThat(RuntimeVersion.MAJOR + "." + RuntimeVersion.MINOR + "." + RuntimeVersion.PATCH)
                .as("Jars see Protobuf's runtime. Before you update it, read compatibility.md, What module jars see")
                .isEqualTo("4.36.2");
    }

    /** The report of japicmp, including the changes that it calls compatible; empty if there are none. */
    private static String changes(Map<String, byte[]> before, Map<String, byte[]> after) throws IOException {
        Options options = Options.newDefault();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setIncludeSynthetic(true);
        options.setNoAnnotations(true);
        options.setOutputOnlyModifications(true);
        List<JApiClass> classes = new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
                .compare(
                        new JApiCmpArchive(ModuleSources.jar(before), "0.3.0", "baseline"),
                        new JApiCmpArchive(ModuleSources.jar(after), "current", "current"));
        assertThat(classes).hasSizeGreaterThanOrEqualTo(before.size());
        String report = new StdoutOutputGenerator(options, classes).generate();
        return report.contains("No changes.") ? "" : report;
    }
}
