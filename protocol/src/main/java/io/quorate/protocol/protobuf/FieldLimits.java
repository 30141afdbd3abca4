package io.quorate.protocol.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Collects what a {@code .proto} file cannot say: the maximum lengths of its strings and lists. Not thread-safe.
 *
 * <p>A field is named without its package, as in {@code Snapshot.Part.entries}. Each method throws {@link
 * IllegalStateException} if the file has no such field.
 */
public final class FieldLimits {
    /** The maximum number of a list's items, and the maximum length of each value in bytes. */
    record Limit(int items, int bytes) {
        static final Limit NONE = new Limit(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private final FileDescriptor file;

    /**
     * By full name: a hash map compares colliding keys, and the descriptors of different messages throw when compared.
     */
    private final Map<String, Limit> limits = new LinkedHashMap<>();

    public FieldLimits(FileDescriptor file) {
        this.file = file;
    }

    /** Adds the limits of other messages, which may be of an imported file. */
    public FieldLimits including(FieldLimits others) {
        limits.putAll(others.limits);
        return this;
    }

    /** Limits the length of strings, byte strings or embedded messages, in bytes. */
    public FieldLimits bytes(int bytes, String... fields) {
        for (String field : fields) {
            list(1, bytes, field);
        }
        return this;
    }

    /** Limits the number of items in a list of messages. */
    public FieldLimits list(int items, String field) {
        return list(items, Integer.MAX_VALUE, field);
    }

    /** Limits the number of items in a list, and the length of each in bytes. */
    public FieldLimits list(int items, int bytes, String field) {
        limits.put(find(field).getFullName(), new Limit(items, bytes));
        return this;
    }

    private FieldDescriptor find(String name) {
        String[] path = name.split("\\.", -1);
        Descriptor type = file.findMessageTypeByName(path[0]);
        for (int at = 1; type != null && at < path.length - 1; at++) {
            type = type.findNestedTypeByName(path[at]);
        }
        FieldDescriptor field = type == null ? null : type.findFieldByName(path[path.length - 1]);
        if (field == null) {
            throw new IllegalStateException(file.getName() + " has no field " + name);
        }
        return field;
    }

    /** Returns a copy of the limits. A new field must not be unlimited by accident, so each one must be covered. */
    Map<String, Limit> covering(Descriptor type) {
        requireLimits(type, new LinkedHashSet<>());
        return new LinkedHashMap<>(limits);
    }

    private void requireLimits(Descriptor type, Set<Descriptor> visited) {
        if (!visited.add(type)) {
            return;
        }
        for (FieldDescriptor field : type.getFields()) {
            FieldDescriptor.Type kind = field.getType();
            boolean variable =
                    field.isRepeated() || kind == FieldDescriptor.Type.BYTES || kind == FieldDescriptor.Type.STRING;
            if (variable && !limits.containsKey(field.getFullName())) {
                throw new IllegalStateException("the field " + field.getFullName() + " has no limit");
            }
            if (kind == FieldDescriptor.Type.MESSAGE) {
                requireLimits(field.getMessageType(), visited);
            }
        }
    }
}
