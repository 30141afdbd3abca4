package io.quorate.chain.module;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a module declares about itself. Genesis holds the schema of a third party's module, so that commands and
 * verifiers can encode calls and decode entries without its jar. Immutable.
 *
 * @param name 1 to 32 of {@code a-z 0-9 _ -}, beginning with a letter
 * @param version from 1; raise it with every change of the rules
 * @param settings the default settings. A field that genesis omits has the value that it has here, so declare a field
 *     {@code optional} if its default is not zero: Protobuf otherwise cannot tell a zero from an omitted value
 * @param call the default instance of the calls' type
 * @param result the default instance of the results' type
 * @param query the default instance of the queries' type
 * @param tables the only tables that the module can write
 * @param failures the reasons whose sentences users see
 */
public record ModuleSchema<S extends Message, C extends Message, R extends Message, Q extends Message>(
        String name,
        int version,
        S settings,
        C call,
        R result,
        Q query,
        List<Table<?>> tables,
        List<FailureReason> failures) {
    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if the name or version is invalid, a table is another module's, or a table or
     *     failure is listed twice
     */
    public ModuleSchema {
        Identifiers.requireLowerCase("module", name);
        if (version < 1) {
            throw new IllegalArgumentException("the version of module " + name + " must be at least 1");
        }
        tables = List.copyOf(tables);
        failures = List.copyOf(failures);
        Set<String> seen = new TreeSet<>();
        for (Table<?> table : tables) {
            if (!table.module().equals(name) || !seen.add(table.name())) {
                throw new IllegalArgumentException(
                        "module " + name + " lists the table " + table + " twice, or does not own it");
            }
        }
        for (FailureReason reason : failures) {
            if (!seen.add(reason.code() + " " + reason.variant())) {
                throw new IllegalArgumentException("module " + name + " lists the failure " + reason.code() + " twice");
            }
        }
    }

    /** A schema without tables and failures. The last three arguments are the default instances of their types. */
    public static <S extends Message, C extends Message, R extends Message, Q extends Message>
            ModuleSchema<S, C, R, Q> of(String name, int version, S settings, C call, R result, Q query) {
        return new ModuleSchema<>(name, version, settings, call, result, query, List.of(), List.of());
    }

    /** The same with all tables that the module writes. It cannot write any other. */
    public ModuleSchema<S, C, R, Q> withTables(Table<?>... all) {
        return new ModuleSchema<>(name, version, settings, call, result, query, List.of(all), failures);
    }

    /** The same with all reasons for which the module rejects a call. One that is not listed has no sentence. */
    public ModuleSchema<S, C, R, Q> withFailures(FailureReason... all) {
        return withFailures(List.of(all));
    }

    /** As {@link #withFailures(FailureReason...)}, for a list. */
    public ModuleSchema<S, C, R, Q> withFailures(List<FailureReason> all) {
        return new ModuleSchema<>(name, version, settings, call, result, query, tables, all);
    }

    /**
     * Decodes settings, and fills in the defaults. The chain does this for the module.
     *
     * @throws IllegalArgumentException if they are malformed
     */
    public S decodeSettings(ByteString encoded) {
        Message.Builder merged = settings.toBuilder();
        Encoding.decodeStrictly(settings, encoded).getAllFields().forEach(merged::setField);
        return Encoding.decode(settings, Encoding.encode(merged.build()));
    }

    /** The entry of genesis for this module with these settings, without a jar. The test kit calls it for you. */
    public ModuleSpec spec(S chosen) {
        return new ModuleSpec(name, version, Encoding.embed(chosen), Optional.empty());
    }
}
