package io.quorate.node.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.node.rpc.access.Scope;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a function an RPC method, with the function's parameters. The function, each parameter, and each component of
 * the record that it returns have a {@link Doc}.
 *
 * <p>The function runs on a worker thread. It may read the disk and sign, but must not wait. If the result comes later,
 * it returns a future {@link RpcAnswer}, which must complete in bounded time and fail only on internal errors. If the
 * request is invalid or the node refuses the call, it throws an {@link RpcException}. A last parameter of the type
 * {@link Arguments} gets the whole call.
 *
 * <p>The annotation also decides whether clients repeat a failed call at another node (client-rules.md). They
 * repeat a method of the scope {@link Scope#READ}, which must therefore change nothing, and an {@link #idempotent} one.
 * They repeat any other method that sends a transaction only if none was sent, and the rest never.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RpcFunction {
    /** The method's name, such as {@code chain.head}. */
    String value();

    /** Error codes that this method may return, besides those that any method may. */
    ErrorCode[] errors() default {};

    /** Whether the method answers when a transaction that this node signs is final. */
    boolean signed() default false;

    /** The scope that a caller needs. A method that declares none is for administrators only. */
    Scope scope() default Scope.ADMIN;

    /** Whether a token that is limited to logs may call this method of {@link Scope#READ}. The method must then show it nothing of other logs or modules. */
    boolean forLogTokens() default false;

    /** Whether a second call, at any node, changes nothing more than the first. */
    boolean idempotent() default false;

    /**
     * Keeps clients from repeating a method that is {@link #signed} or has the scope {@link Scope#READ}, because it
     * changes the called node or the connection, so that no other node can stand in.
     */
    boolean local() default false;
}
