package io.quorate.node.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.node.rpc.access.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The method {@code rpc.discover}: an OpenRPC document generated from the method definitions that calls are dispatched
 * to.
 */
public final class Discovery {
    private static final String OPENRPC = "1.3.2";
    private static final String META_SCHEMA =
            "https://raw.githubusercontent.com/open-rpc/meta-schema/master/schema.json";

    private Discovery() {}

    /**
     * Returns these methods plus {@code rpc.discover}, which describes all of them.
     *
     * @param version of this software
     */
    public static List<RpcMethod> withDiscovery(List<RpcMethod> methods, String version) {
        List<RpcMethod> all = new ArrayList<>(methods);
        RpcMethod discover = new RpcMethod(
                "rpc.discover",
                "The OpenRPC document of all methods.",
                List.of(),
                Json.object().put("$ref", META_SCHEMA),
                List.of(),
                Scope.READ,
                true,
                arguments -> CompletableFuture.completedFuture(new RpcAnswer.Result<>(document(all, version))));
        all.add(discover);
        return List.copyOf(all);
    }

    private static ObjectNode document(List<RpcMethod> methods, String version) {
        ObjectNode document = Json.object().put("openrpc", OPENRPC);
        document.putObject("info")
                .put("title", "Quorate")
                .put("version", version)
                .put("description", "JSON-RPC 2.0 over HTTP POST and over WebSocket, both at /.");
        ArrayNode described = document.putArray("methods");
        methods.stream()
                .sorted(Comparator.comparing(RpcMethod::name))
                .forEach(method -> described.add(method.toDescriptor()));
        ObjectNode errors = document.putObject("components").putObject("errors");
        for (ErrorCode code : ErrorCode.values()) {
            errors.putObject(code.name()).put("code", code.number()).put("message", code.meaning());
        }
        return document;
    }
}
