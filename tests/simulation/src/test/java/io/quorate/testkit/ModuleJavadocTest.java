package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Javadoc is the reference for module authors. The Javadoc gate accepts a missing comment, so this test refuses it. */
class ModuleJavadocTest {
    private static final String DECISIONS = "apps/decisions/core/src/main/java/io/quorate/modules/decisions/";
    private static final List<String> SOURCES = List.of(
            "chain/src/main/java/io/quorate/chain/module",
            "testkit/src/main/java/io/quorate/testkit",
            "simulator/src/main/java/io/quorate/simulator/module/ModuleWorkload.java",
            DECISIONS + "Decisions.java",
            DECISIONS + "Decision.java",
            DECISIONS + "Rules.java");

    @Test
    void everyPublicTypeMethodAndConstantHasAComment() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String source : SOURCES) {
            try (Stream<Path> files = Files.walk(Path.of("../..", source))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            List<String> missing = new ArrayList<>();
            for (CompilationUnitTree unit : task.parse()) {
                for (Tree type : unit.getTypeDecls()) {
                    check(Trees.instance(task), new TreePath(new TreePath(unit), type), "", missing);
                }
            }
            assertThat(missing).as("public declarations without Javadoc").isEmpty();
        }
    }

    private static void check(Trees trees, TreePath path, String owner, List<String> missing) {
        String name = switch (path.getLeaf()) {
            case ClassTree type when isPublic(path, type.getModifiers()) -> owner + type.getSimpleName();
            case MethodTree method
            when method.getReturnType() != null && isPublic(path, method.getModifiers()) -> owner + method.getName();
            case VariableTree field when isPublic(path, field.getModifiers()) -> owner + field.getName();
            default -> "";
        };
        if (name.isEmpty()) {
            return;
        }
        if (trees.getDocComment(path) == null) {
            missing.add(name);
        }
        // The names of an enum's constants often say all.
        if (path.getLeaf() instanceof ClassTree type && type.getKind() != Tree.Kind.ENUM) {
            type.getMembers().forEach(member -> check(trees, new TreePath(path, member), name + ".", missing));
        }
    }

    private static boolean isPublic(TreePath path, ModifiersTree modifiers) {
        return path.getParentPath().getLeaf().getKind() == Tree.Kind.INTERFACE
                ? !modifiers.getFlags().contains(Modifier.PRIVATE)
                : modifiers.getFlags().contains(Modifier.PUBLIC);
    }
}
