package io.quorate.chain;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.Message;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.WrappersProto;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.ChainProto;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Encodes a module's schema as a {@code quorate.chain.Schema}, with the descriptors of its messages. */
public final class SchemaCodec {
    /**
     * {@link #describes} ignores a schema's copies of these files, so they must not give its messages their meaning.
     */
    private static final List<FileDescriptor> WELL_KNOWN = List.of(
            AnyProto.getDescriptor(),
            DurationProto.getDescriptor(),
            EmptyProto.getDescriptor(),
            FieldMaskProto.getDescriptor(),
            StructProto.getDescriptor(),
            TimestampProto.getDescriptor(),
            WrappersProto.getDescriptor());

    private SchemaCodec() {}

    public static ByteString encode(ModuleSchema<?, ?, ?, ?> schema) {
        Map<String, FileDescriptorProto> files = new LinkedHashMap<>();
        Function<Message, String> type = message -> {
            addFile(message.getDescriptorForType().getFile(), files);
            return message.getDescriptorForType().getFullName();
        };
        ChainProto.Schema.Builder out = ChainProto.Schema.newBuilder()
                .setName(schema.name())
                .setVersion(schema.version())
                .setSettingsType(type.apply(schema.settings()))
                .setDefaultSettings(Encoding.embed(schema.settings()))
                .setCallType(type.apply(schema.call()))
                .setResultType(type.apply(schema.result()))
                .setQueryType(type.apply(schema.query()));
        for (Table<?> table : schema.tables()) {
            out.addTablesBuilder()
                    .setName(table.name())
                    .setValueType(type.apply(table.prototype()))
                    .setSorted(table.isSorted());
        }
        for (FailureReason reason : schema.failures()) {
            out.addFailuresBuilder()
                    .setCode(reason.code())
                    .setVariant(reason.variant())
                    .setTemplate(reason.template());
        }
        return Encoding.embed(out.addAllFiles(files.values()).build());
    }

    /** Whether an encoded schema is this one. Protobuf's own files are not compared: they change with its library. */
    public static boolean describes(ByteString encoded, ModuleSchema<?, ?, ?, ?> schema) {
        return withOwnFiles(encoded).equals(withOwnFiles(encode(schema)));
    }

    private static ChainProto.Schema withOwnFiles(ByteString encoded) {
        ChainProto.Schema schema = Encoding.decode(ChainProto.Schema.getDefaultInstance(), encoded.toByteArray());
        List<FileDescriptorProto> own = schema.getFilesList().stream()
                .filter(file -> !file.getName().startsWith("google/protobuf/")
                        || !file.getPackage().equals("google.protobuf"))
                .toList();
        return schema.toBuilder().clearFiles().addAllFiles(own).build();
    }

    private static void addFile(FileDescriptor file, Map<String, FileDescriptorProto> files) {
        if (!files.containsKey(file.getName())) {
            file.getDependencies().forEach(imported -> addFile(imported, files));
            files.put(file.getName(), file.toProto());
        }
    }

    /**
     * Decodes a schema. Its messages are {@link DynamicMessage}s.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static ModuleSchema<Message, Message, Message, Message> decode(ByteString encoded) {
        ChainProto.Schema schema = Encoding.decode(ChainProto.Schema.getDefaultInstance(), encoded.toByteArray());
        Map<String, Descriptor> types = types(schema.getFilesList());
        Function<String, Message> prototype = name -> Optional.ofNullable(types.get(name))
                .map(DynamicMessage::getDefaultInstance)
                .orElseThrow(
                        () -> new IllegalArgumentException("a module's schema lacks a message type that it names"));
        return new ModuleSchema<>(
                schema.getName(),
                schema.getVersion(),
                Encoding.decodeStrictly(prototype.apply(schema.getSettingsType()), schema.getDefaultSettings()),
                prototype.apply(schema.getCallType()),
                prototype.apply(schema.getResultType()),
                prototype.apply(schema.getQueryType()),
                schema.getTablesList().stream()
                        .<Table<?>>map(table -> new Table<>(
                                schema.getName(),
                                table.getName(),
                                prototype.apply(table.getValueType()),
                                table.getSorted()))
                        .toList(),
                schema.getFailuresList().stream()
                        .map(reason -> new FailureReason(reason.getCode(), reason.getVariant(), reason.getTemplate()))
                        .toList());
    }

    private static Map<String, Descriptor> types(List<FileDescriptorProto> files) {
        List<FileDescriptor> built = new ArrayList<>();
        Deque<Descriptor> pending = new ArrayDeque<>();
        for (FileDescriptorProto file : files) {
            FileDescriptor[] imports = file.getDependencyList().stream()
                    .flatMap(
                            name -> built.stream().filter(each -> each.getName().equals(name)))
                    .toArray(FileDescriptor[]::new);
            try {
                Optional<FileDescriptor> known = WELL_KNOWN.stream()
                        .filter(each -> each.getName().equals(file.getName()))
                        .findFirst();
                FileDescriptor descriptor = known.isPresent() ? known.get() : FileDescriptor.buildFrom(file, imports);
                built.add(descriptor);
                pending.addAll(descriptor.getMessageTypes());
            } catch (DescriptorValidationException | RuntimeException e) {
                throw new IllegalArgumentException("a module's schema has an invalid descriptor", e);
            }
        }
        Map<String, Descriptor> types = new TreeMap<>();
        while (!pending.isEmpty()) {
            Descriptor type = pending.pop();
            types.put(type.getFullName(), type);
            pending.addAll(type.getNestedTypes());
        }
        return types;
    }
}
