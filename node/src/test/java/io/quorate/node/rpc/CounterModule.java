package io.quorate.node.rpc;

import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A third party's module: a call adds the step in its settings to the counter that it names. */
public final class CounterModule implements ChainModule<Int64Value, StringValue, Int64Value, StringValue> {
    static final Table<Int64Value> COUNTS = Table.of("counter", "counts", Int64Value.getDefaultInstance());

    private static final String STEP = "step";
    private static final FailureReason RESERVED = FailureReason.of("RESERVED", "the name {} is reserved");
    private static final FailureReason NO_COUNTER = FailureReason.of("NO_COUNTER", "there is no counter {}");

    /** Writes a metered jar that holds this class. */
    public static Path jar(Path directory) throws IOException {
        return jar(directory.resolve("counter.jar"), CounterModule.class);
    }

    /** Writes a metered jar that holds a module of one class. */
    public static Path jar(Path file, Class<?> module) throws IOException {
        return jar(file, module, UnaryOperator.identity());
    }

    /** Writes a jar for Java 17, as chains from before 0.8.0 have them. */
    public static Path unmeteredJar(Path file, Class<?> module) throws IOException {
        return jar(file, module, CounterModule::forJava17);
    }

    private static Path jar(Path file, Class<?> module, UnaryOperator<byte[]> target) throws IOException {
        String name = module.getName().replace('.', '/') + ".class";
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file));
                InputStream code = module.getResourceAsStream("/" + name)) {
            out.putNextEntry(entry(name));
            out.write(target.apply(code.readAllBytes()));
            out.putNextEntry(entry("META-INF/services/" + ChainModule.class.getName()));
            out.write(module.getName().getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    /** Tests are compiled for a newer Java, so such a module must do without its features. */
    private static byte[] forJava17(byte[] code) {
        ClassFile files = ClassFile.of();
        return files.transformClass(
                files.parse(code), ClassTransform.endHandler(built -> built.withVersion(ClassFile.JAVA_17_VERSION, 0)));
    }

    /** An entry with a fixed time, so that the jar always has the same hash. */
    private static ZipEntry entry(String name) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(0);
        return entry;
    }

    @Override
    public ModuleSchema<Int64Value, StringValue, Int64Value, StringValue> schema() {
        StringValue name = StringValue.getDefaultInstance();
        return ModuleSchema.of("counter", 1, Int64Value.of(1), name, Int64Value.getDefaultInstance(), name)
                .withTables(COUNTS)
                .withFailures(RESERVED, NO_COUNTER);
    }

    @Override
    public void initialize(Store store, Int64Value step) {
        if (step.getValue() < 0) {
            throw new IllegalArgumentException("the step is negative");
        }
        store.put(COUNTS, STEP, step);
    }

    @Override
    public void check(StringValue name) {
        if (name.getValue().isEmpty()) {
            throw new IllegalArgumentException("the name is empty");
        }
    }

    @Override
    public Int64Value execute(CallContext context, StringValue call) {
        String name = name(call);
        context.emit("counted", Map.of("name", name));
        if (name.equals(STEP)) {
            throw RESERVED.reject(name);
        }
        long step = context.getOrDefault(COUNTS, STEP).getValue();
        Int64Value count = Int64Value.of(context.getOrDefault(COUNTS, name).getValue() + step);
        context.put(COUNTS, name, count);
        return count;
    }

    @Override
    public Message query(ReadContext context, StringValue query) {
        check(query);
        return context.get(COUNTS, name(query)).orElseThrow(() -> NO_COUNTER.reject(query.getValue()));
    }

    private static String name(StringValue message) {
        if (message.getValue().equals("bug")) {
            throw new IllegalStateException("a planted bug");
        }
        return message.getValue();
    }
}
