package io.quorate.node.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.JsonForm;
import io.quorate.api.json.JsonMember;
import io.quorate.api.json.JsonStyle;
import io.quorate.api.rpc.ErrorCode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Creates RPC methods from functions annotated with {@link RpcFunction}. */
public final class RpcFunctions {
    /** Errors of transactions that the node signs. */
    private static final List<ErrorCode> SIGNED =
            List.of(ErrorCode.TRANSACTION_FAILED, ErrorCode.TRANSACTION_REFUSED, ErrorCode.NOT_FINAL_IN_TIME);

    private RpcFunctions() {}

    /** The methods that the functions of an object implement. */
    public static Stream<RpcMethod> of(Object owner) {
        return Stream.of(owner.getClass().getDeclaredMethods())
                .filter(function -> function.isAnnotationPresent(RpcFunction.class))
                .map(function -> method(owner, function));
    }

    private static RpcMethod method(Object owner, Method function) {
        function.setAccessible(true);
        RpcFunction rpc = function.getAnnotation(RpcFunction.class);
        // A parameter of the type Arguments gets the whole call, for functions that need to know the caller.
        List<JsonMember> members = Stream.of(function.getParameters())
                .filter(parameter -> parameter.getType() != Arguments.class)
                .map(parameter -> JsonMember.of(parameter.getName(), parameter.getParameterizedType(), parameter))
                .toList();
        JsonForm result = JsonForm.of(resultType(function.getGenericReturnType()));
        return new RpcMethod(
                rpc.value(),
                function.getAnnotation(Doc.class).value(),
                members.stream().flatMap(JsonMember::parameters).toList(),
                result.schema().toSchema(),
                Stream.concat(Stream.of(rpc.errors()), rpc.signed() ? SIGNED.stream() : Stream.empty())
                        .toList(),
                rpc.scope(),
                rpc.forLogTokens(),
                arguments -> {
                    List<Object> values = new ArrayList<>();
                    for (JsonMember member : members) {
                        // A value may match its schema and still be rejected by its Java type.
                        values.add(Arguments.valid(member.parameter().name(), () -> member.read(arguments.values())));
                    }
                    if (members.size() < function.getParameterCount()) {
                        values.add(arguments);
                    }
                    Object answer = call(owner, function, values.toArray());
                    JsonStyle style = arguments.caller().style();
                    return answer instanceof CompletableFuture<?> later
                            ? later.thenApply(done -> toJson((RpcAnswer<?>) done, result, style))
                            : CompletableFuture.completedFuture(toJson(new RpcAnswer.Result<>(answer), result, style));
                });
    }

    /** The type of the result itself, without {@code CompletableFuture<RpcAnswer<T>>} around it. */
    private static Class<?> resultType(Type type) {
        return type instanceof ParameterizedType generic
                ? resultType(generic.getActualTypeArguments()[0])
                : (Class<?>) type;
    }

    private static Object call(Object owner, Method function, Object... arguments) throws RpcException {
        try {
            return function.invoke(owner, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RpcException refused) {
                throw refused;
            }
            throw new IllegalStateException("RPC method failed: " + function.getName(), e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static RpcAnswer<JsonNode> toJson(RpcAnswer<?> answer, JsonForm form, JsonStyle style) {
        return answer instanceof RpcAnswer.Result<?> result
                ? new RpcAnswer.Result<>(
                        form.writer().write(result.value(), style), result.onUnsent(), result.errorData())
                : new RpcAnswer.Failure<>(((RpcAnswer.Failure<?>) answer).error());
    }
}
