package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Calls a node's JSON-RPC with the program {@code curl}. */
final class Curl {
    private final Path program;
    private final Path directory;
    private final Member node;

    Curl(Path program, Path directory, Member node) {
        this.program = program;
        this.directory = directory;
        this.node = node;
    }

    /** The whole answer to a call. */
    JsonNode answer(String method, Map<String, ?> parameters) throws Exception {
        return post(Rpc.body(method, parameters));
    }

    /** Like the command in the README, but with the body from standard input. */
    JsonNode post(String body) throws Exception {
        String url = "http://127.0.0.1:" + node.rpc() + "/";
        List<String> command =
                new ArrayList<>(List.of(program.toString(), "-sS", "--noproxy", "*", url, "--data-binary", "@-"));
        OperatorTokens.of(node.rpc())
                .ifPresent(secret -> command.addAll(List.of("-H", "Authorization: Bearer " + secret)));
        Programs.Ran ran = Programs.run(directory, body, command);
        assertThat(ran.status()).as(ran.toString()).isZero();
        return Rpc.JSON.readTree(ran.out());
    }

    /** The result of a call that must succeed. */
    JsonNode result(String method, Map<String, ?> parameters) throws Exception {
        JsonNode answer = answer(method, parameters);
        assertThat(answer.has("result"))
                .as("%s %s on %s: %s", method, parameters, node.name(), answer)
                .isTrue();
        return answer.path("result");
    }

    /** The error of a call that must fail. */
    JsonNode error(String method, Map<String, ?> parameters) throws Exception {
        JsonNode answer = answer(method, parameters);
        assertThat(answer.has("error"))
                .as("%s %s on %s: %s", method, parameters, node.name(), answer)
                .isTrue();
        return answer.path("error");
    }
}
