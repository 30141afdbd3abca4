package io.quorate.client;

import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorate.api.rpc.MethodKind;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the {@link RpcFunction} of a method means for clients.
 *
 * @param owner the name of the application that has the method, or {@link #PLATFORM}
 */
public record DeclaredMethod(String name, String owner, MethodKind kind) {
    static final String PLATFORM = "platform";

    /** All methods of the program, in the order of their names. */
    public static final Map<String, DeclaredMethod> ALL = scan();

    private static Map<String, DeclaredMethod> scan() {
        Map<String, DeclaredMethod> all = new TreeMap<>();
        // The only method without a function.
        all.put("rpc.discover", new DeclaredMethod("rpc.discover", PLATFORM, MethodKind.QUERY));
        new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .withImportOption(location -> !location.contains("-tests.jar"))
                        .importPackages("io.quorate.node.rpc", "io.quorate.apps")
                        .stream()
                        .flatMap(type -> type.getMethods().stream())
                        .filter(function -> function.isAnnotatedWith(RpcFunction.class))
                        .map(JavaMethod::reflect)
                        .map(DeclaredMethod::of)
                        .forEach(method -> all.put(method.name(), method));
        return Collections.unmodifiableMap(all);
    }

    private static DeclaredMethod of(Method function) {
        RpcFunction rpc = function.getAnnotation(RpcFunction.class);
        String[] packages = function.getDeclaringClass().getName().split("\\.", -1);
        return new DeclaredMethod(
                rpc.value(), packages[2].equals("apps") ? packages[3] : PLATFORM, kind(rpc, function));
    }

    private static MethodKind kind(RpcFunction rpc, Method function) {
        if (rpc.local()) {
            return MethodKind.OTHER;
        }
        if (rpc.signed() || Set.of(Scope.RELAY, Scope.SUBMIT, Scope.VOTE).contains(rpc.scope())) {
            return rpc.idempotent() ? MethodKind.SUBMIT : MethodKind.SIGNED_WRITE;
        }
        if (rpc.scope() == Scope.READ || rpc.idempotent()) {
            return List.of(function.getParameterTypes()).contains(ReadOptions.class)
                    ? MethodKind.READ
                    : MethodKind.QUERY;
        }
        return MethodKind.OTHER;
    }
}
