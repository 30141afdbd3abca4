package io.quorate.api.module;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.JarModule;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.work.WorkMeter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Small modules from a resource. Each begins with a line {@code == NAME | EXPECTED}, which the statements of its query follow. Lines after
 * {@code --} are further members of its class. The statements are on the lines from 3 on of the file {@code S<number>.java}.
 */
final class Snippets {
    private static final String IMPORTS = "import java.util.*; import java.util.function.*; import java.util.stream.*;"
            + " import java.util.regex.*; import java.math.*; import java.time.*; import java.time.temporal.*; import java.nio.*;"
            + " import java.nio.charset.*; import io.quorate.chain.module.*; import com.google.protobuf.ByteString;"
            + " import com.google.protobuf.Empty; import com.google.protobuf.ListValue; import com.google.protobuf.Message;"
            + " import com.google.protobuf.StringValue; import com.google.protobuf.Struct; import com.google.protobuf.Value;\n";

    private static final String BASE = """
            public abstract class Base implements ChainModule<Empty, Empty, Empty, StringValue> {
                enum Suit { CLUBS, HEARTS }
                public ModuleSchema<Empty, Empty, Empty, StringValue> schema() {
                    Empty none = Empty.getDefaultInstance();
                    return ModuleSchema.of("snippet", 1, none, none, none, StringValue.getDefaultInstance());
                }
                public Empty execute(CallContext context, Empty call) { return call; }
                public Message query(ReadContext context, StringValue in) {
                    try {
                        return StringValue.of(String.valueOf(run(in.getValue())));
                    } catch (java.io.IOException | java.security.GeneralSecurityException e) {
                        throw new IllegalStateException(e);
                    }
                }
                abstract Object run(String in) throws java.io.IOException, java.security.GeneralSecurityException;
            }
            """;

    record Snippet(String name, String expected, String type) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final Path directory;
    private final List<Snippet> all = new ArrayList<>();
    private final Map<String, byte[]> classes;

    Snippets(String resource, int release, Path directory) throws IOException {
        this.directory = directory;
        List<Path> sources =
                new ArrayList<>(List.of(Files.writeString(directory.resolve("Base.java"), IMPORTS + BASE)));
        String text;
        try (var in = Snippets.class.getResourceAsStream(resource)) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        for (String part : Stream.of(text.split("(?m)^== ")).skip(1).toList()) {
            String[] head = part.substring(0, part.indexOf('\n')).split(" \\| ", 2);
            String[] code = part.substring(part.indexOf('\n')).split("\n--\n", 2);
            String type = "S" + all.size();
            all.add(new Snippet(head[0], head[1], type));
            sources.add(Files.writeString(
                    directory.resolve(type + ".java"),
                    IMPORTS + "public class " + type + " extends Base {"
                            + " Object run(String in) throws java.io.IOException, java.security.GeneralSecurityException {"
                            + code[0] + "}\n" + (code.length > 1 ? code[1] : "") + "}"));
        }
        ModuleSources.compile(release, directory.resolve("classes"), sources.toArray(Path[]::new));
        this.classes = ModuleSources.entries(directory.resolve("classes"));
    }

    List<Snippet> all() {
        return all;
    }

    /** A jar with the classes of all snippets and further files, whose module is one of the snippets. */
    ModuleJar jar(Snippet snippet, Map<String, String> more) {
        Map<String, byte[]> files = new TreeMap<>(classes);
        files.put(
                "META-INF/services/" + ChainModule.class.getName(),
                snippet.type().getBytes(StandardCharsets.UTF_8));
        more.forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        try {
            return ModuleJar.read(
                    Files.write(Files.createTempFile(directory, snippet.type(), ".jar"), ModuleSources.jar(files)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ChainModule<?, ?, ?, ?> load(Snippet snippet) {
        return jar(snippet, Map.of()).load().getFirst();
    }

    /** What the snippet returns on the plain JVM. */
    String plainResult(Snippet snippet) throws IOException, ReflectiveOperationException {
        URL[] path = {directory.resolve("classes").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(path)) {
            return query((ChainModule<?, ?, ?, ?>)
                    loader.loadClass(snippet.type()).getConstructor().newInstance());
        }
    }

    static String result(ChainModule<?, ?, ?, ?> module, WorkMeter meter) {
        return ((JarModule) module).metered(meter, () -> query(module));
    }

    @SuppressWarnings("unchecked") // every snippet takes this query
    private static String query(ChainModule<?, ?, ?, ?> module) {
        Message answer = ((ChainModule<?, ?, ?, StringValue>) module).query(null, StringValue.of("alice/order-17"));
        return ((StringValue) answer).getValue();
    }
}
