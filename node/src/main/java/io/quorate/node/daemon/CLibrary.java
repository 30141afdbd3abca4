package io.quorate.node.daemon;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.stream.Stream;

/** Calls functions of the C library. Each call looks its function up, so none belongs into a loop that must be fast. */
final class CLibrary {
    private CLibrary() {}

    /** @throws UnsatisfiedLinkError if there is no function of this name */
    static MemorySegment function(String name) {
        return Linker.nativeLinker()
                .defaultLookup()
                .find(name)
                .orElseThrow(() -> new UnsatisfiedLinkError("the C library has no function " + name));
    }

    /**
     * Calls a function, and returns its result as an {@code int}.
     *
     * @param arguments each is an {@code Integer}, a {@code Long}, or a {@link MemorySegment} for a pointer
     * @throws UnsatisfiedLinkError if there is no function of this name
     */
    @SuppressWarnings("restricted") // the launcher enables native access
    static int call(String name, Object... arguments) {
        FunctionDescriptor type = FunctionDescriptor.of(
                ValueLayout.JAVA_INT, Stream.of(arguments).map(CLibrary::layout).toArray(MemoryLayout[]::new));
        try {
            return (int)
                    Linker.nativeLinker().downcallHandle(function(name), type).invokeWithArguments(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a C function throws nothing", e);
        }
    }

    private static MemoryLayout layout(Object argument) {
        return switch (argument) {
            case Integer _ -> ValueLayout.JAVA_INT;
            case Long _ -> ValueLayout.JAVA_LONG;
            default -> ValueLayout.ADDRESS;
        };
    }
}
