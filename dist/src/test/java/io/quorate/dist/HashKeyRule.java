package io.quorate.dist;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticListener;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the hash tables that take linear time for each access if their keys have one hash code. It asks the compiler,
 * because class files do not say what the keys of a local collection or the elements of a stream are.
 */
final class HashKeyRule extends TreePathScanner<Void, Void> {
    /** These keep colliding keys in a tree, which helps only if the keys have one class that is comparable. */
    private static final Pattern CHAINED = Pattern.compile("(Concurrent)?Hash(Map|Set)\\.(<init>|newKeySet)/\\d"
            + "|Stream\\.distinct/0|Caffeine\\.build.*|BoundedMap\\.(fifo|lru)/1"
            + "|Collectors\\.(toSet/0|to(Concurrent)?Map/[23]|groupingBy(Concurrent)?/[12])");

    /** These compare with every colliding key, whatever its class. */
    private static final Pattern LINEAR =
            Pattern.compile("((Set|Map)\\.copyOf|Collectors\\.toUnmodifiable(Set|Map))/\\d");

    /** These are linear too, but harmless where the source lists the keys one by one. */
    private static final Pattern LISTED = Pattern.compile("(Set\\.of|Map\\.ofEntries)/1");

    private final Trees trees;
    private final Types types;
    private final List<String> violations = new ArrayList<>();

    private HashKeyRule(JavacTask task) {
        this.trees = Trees.instance(task);
        this.types = task.getTypes();
    }

    /** One line for each violation in the sources, which must compile against the class path of the tests. */
    static List<String> violations(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticListener<JavaFileObject> errors = diagnostic -> {
            if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
                throw new IllegalArgumentException(diagnostic.toString());
            }
        };
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(errors, Locale.ROOT, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, errors, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            Iterable<? extends CompilationUnitTree> units = task.parse();
            task.analyze();
            HashKeyRule rule = new HashKeyRule(task);
            units.forEach(unit -> rule.scan(new TreePath(unit), null));
            return rule.violations;
        }
    }

    @Override
    public Void visitNewClass(NewClassTree tree, Void unused) {
        check(trees.getTypeMirror(getCurrentPath()), false);
        return super.visitNewClass(tree, unused);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
        // A subclass, which calls super(...), is checked where it is instantiated.
        if (trees.getElement(getCurrentPath()).getKind() == ElementKind.METHOD) {
            boolean passesArray = tree.getArguments().stream()
                    .map(argument -> trees.getTypeMirror(new TreePath(getCurrentPath(), argument)))
                    .anyMatch(type -> type.getKind() == TypeKind.ARRAY);
            check(trees.getTypeMirror(getCurrentPath()), passesArray);
        }
        return super.visitMethodInvocation(tree, unused);
    }

    @Override
    public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
        boolean passesArray = ((ExecutableElement) trees.getElement(getCurrentPath())).isVarArgs();
        supertypes(trees.getTypeMirror(getCurrentPath()))
                .flatMap(function -> methods(function)
                        .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                        .map(method -> ((ExecutableType) types.asMemberOf(function, method)).getReturnType()))
                .findFirst()
                .ifPresent(result -> check(result, passesArray));
        return super.visitMemberReference(tree, unused);
    }

    private void check(TypeMirror result, boolean passesArray) {
        if (calls(LINEAR) || (passesArray && calls(LISTED))) {
            if (keyOf(result).filter(this::hasIdentityHash).isEmpty()) {
                report("this table searches colliding keys one by one");
            }
        } else if (calls(CHAINED)) {
            Optional<TypeMirror> key = keyOf(result);
            if (key.filter(type -> hasIdentityHash(type) || isComparableToItself(type))
                    .isEmpty()) {
                report(key.map(String::valueOf).orElse("the key")
                        + " is not a final class that is comparable to itself");
            }
        }
    }

    /** Matches the current call as {@code Class.method/parameters}, under the name of its class or of a supertype. */
    private boolean calls(Pattern pattern) {
        ExecutableElement callee = (ExecutableElement) trees.getElement(getCurrentPath());
        String method =
                "." + callee.getSimpleName() + "/" + callee.getParameters().size();
        return supertypes(callee.getEnclosingElement().asType())
                .anyMatch(owner -> pattern.matcher(name(owner) + method).matches());
    }

    private Optional<TypeMirror> keyOf(TypeMirror table) {
        return supertypes(table)
                .filter(type -> !type.getTypeArguments().isEmpty())
                .flatMap(type -> switch (name(type)) {
                    case "Collector" -> keyOf(type.getTypeArguments().get(2)).stream();
                    case "Map", "Collection", "Stream", "Cache" ->
                        Stream.<TypeMirror>of(type.getTypeArguments().get(0));
                    default -> Stream.<TypeMirror>empty();
                })
                .findFirst();
    }

    /** {@code HashMap} does not use a {@code Comparable} that is inherited. */
    private boolean isComparableToItself(TypeMirror key) {
        return types.asElement(key) instanceof TypeElement type
                && type.getModifiers().contains(Modifier.FINAL)
                && type.getInterfaces().stream()
                        .anyMatch(declared -> declared.toString().equals("java.lang.Comparable<" + type + ">"));
    }

    private boolean hasIdentityHash(TypeMirror key) {
        return types.asElement(key) instanceof TypeElement type
                && (type.getKind() == ElementKind.ENUM
                        || (type.getModifiers().contains(Modifier.FINAL)
                                && supertypes(key)
                                        .filter(supertype -> !name(supertype).equals("Object"))
                                        .flatMap(HashKeyRule::methods)
                                        .noneMatch(
                                                method -> method.getSimpleName().contentEquals("hashCode"))));
    }

    private void report(String problem) {
        for (TreePath path = getCurrentPath(); path != null; path = path.getParentPath()) {
            Tree tree = path.getLeaf();
            if (tree instanceof VariableTree || tree instanceof MethodTree || tree instanceof ClassTree) {
                SuppressWarnings suppressed = trees.getElement(path).getAnnotation(SuppressWarnings.class);
                if (suppressed != null && List.of(suppressed.value()).contains("HashKeys")) {
                    return;
                }
            }
        }
        CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
        long position =
                trees.getSourcePositions().getEndPosition(unit, getCurrentPath().getLeaf());
        violations.add(
                unit.getSourceFile().getName() + ":" + unit.getLineMap().getLineNumber(position) + ": " + problem);
    }

    /** The type itself comes first. */
    private Stream<DeclaredType> supertypes(TypeMirror type) {
        return type instanceof DeclaredType declared
                ? Stream.concat(
                        Stream.of(declared),
                        types.directSupertypes(type).stream().flatMap(this::supertypes))
                : Stream.empty();
    }

    private static Stream<ExecutableElement> methods(DeclaredType type) {
        return ElementFilter.methodsIn(type.asElement().getEnclosedElements()).stream();
    }

    private static String name(DeclaredType type) {
        return type.asElement().getSimpleName().toString();
    }
}
