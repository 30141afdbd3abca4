package io.quorate.api.application;

import io.quorate.modules.ModuleCatalogue;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.BiFunction;

/**
 * The applications that this program was built with. Thread-safe.
 *
 * <p>A distribution lists their classes in the resource {@value #LIST}, one on each line. The first such list on the
 * class path is the only one that counts, so adding a jar adds nothing, and no start pays for a search of all jars. A
 * program without a list, such as one that uses the Java client, has what its libraries declare for {@link
 * ServiceLoader}. Module jars are never searched.
 */
public final class Applications {
    /** The name of the list. Empty lines, and lines that begin with {@code #}, are ignored. */
    public static final String LIST = "META-INF/quorate/applications";

    private Applications() {}

    /**
     * Creates the implementations of an interface, in the order of the list, by their public constructors without
     * arguments.
     *
     * @throws IllegalStateException if a listed class is missing or cannot be created
     */
    public static <T> List<T> all(Class<T> type) {
        return all(type, Applications.class.getClassLoader());
    }

    static <T> List<T> all(Class<T> type, ClassLoader loader) {
        List<T> found = new ArrayList<>();
        try (InputStream list = loader.getResourceAsStream(LIST)) {
            if (list == null) {
                ServiceLoader.load(type, loader).forEach(found::add);
                return List.copyOf(found);
            }
            for (String line : new String(list.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    Class<?> listed = Class.forName(line.strip(), false, loader);
                    if (type.isAssignableFrom(listed)) {
                        found.add(type.cast(listed.getConstructor().newInstance()));
                    }
                }
            }
            return List.copyOf(found);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot load an application (" + e + "): install the program again, or correct its " + LIST, e);
        }
    }

    /** The built-in modules of this program. */
    public static ModuleCatalogue modules() {
        return Modules.CATALOGUE;
    }

    /** The built-in modules of a new development chain whose founders have these names. */
    public static List<ModuleSpec> developmentModules(List<String> members) {
        return adapted((library, spec) -> library.forDevelopment(spec, members));
    }

    /** The modules in the genesis of a built-in chain whose founders have these names. */
    public static List<ModuleSpec> modulesOfBuiltInChain(List<String> members) {
        return adapted((library, spec) -> library.forBuiltInChains(spec, members));
    }

    private static List<ModuleSpec> adapted(BiFunction<ApplicationLibrary, ModuleSpec, ModuleSpec> change) {
        List<ModuleSpec> specs = new ArrayList<>(modules().specs());
        for (ApplicationLibrary library : libraries()) {
            specs.replaceAll(spec -> change.apply(library, spec));
        }
        return List.copyOf(specs);
    }

    /** The libraries of the applications. Asking for them loads no module. */
    public static List<ApplicationLibrary> libraries() {
        return Libraries.ALL;
    }

    private static final class Libraries {
        static final List<ApplicationLibrary> ALL = all(ApplicationLibrary.class);
    }

    private static final class Modules {
        static final ModuleCatalogue CATALOGUE = ModuleCatalogue.of(libraries().stream()
                .flatMap(library -> library.modules().stream())
                .toList());
    }
}
