package io.quorate.cli.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.client.Consistency;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Names the likely reason why nothing has a name: it lies in another namespace than the user thinks (members.md, Names). */
public final class NameHint {
    private NameHint() {}

    /** What to add to the statement that nothing has this name or prefix, as the user has given it. May be empty. */
    public static String of(RpcClient client, String name) throws InterruptedException {
        Optional<String> member = Names.member(name);
        if (member.isEmpty()) {
            return "; a name without a slash belongs to the node's member: begin it with MEMBER/ for another member's";
        }
        try {
            ObjectNode parameters = Json.object().put("name", member.get()).put("limit", 0);
            var _ = anyState(client).tryCall("member.get", parameters, MemberDetails.class);
            return "";
        } catch (RpcErrorException e) {
            return e.code() == ErrorCode.NOT_FOUND.number()
                    ? "; the chain has no member " + Quoted.of(member.get()) + ": see quorate member list"
                    : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Like {@link #of}, for a kind of name that needs no member on a development chain. */
    public static String ofShared(RpcClient client, String name) throws InterruptedException {
        boolean needsMember = ask(client, "system.identity", Json.object(), Identity.class)
                .filter(identity -> !identity.development())
                .isPresent();
        return needsMember ? of(client, name) : "";
    }

    /** Reads something for a hint, without which the command does as well. */
    public static <T extends Record> Optional<T> ask(
            RpcClient client, String method, ObjectNode parameters, Class<T> type) throws InterruptedException {
        try {
            return Optional.of(anyState(client).tryCall(method, parameters, type));
        } catch (RpcErrorException | IOException e) {
            return Optional.empty();
        }
    }

    /** Whether a call has failed because the node found nothing. */
    public static boolean isNotFound(OperatorException failure) {
        return failure.getCause() instanceof RpcErrorException error && error.code() == ErrorCode.NOT_FOUND.number();
    }

    private static RpcClient anyState(RpcClient client) {
        return client.with(Consistency.STALE);
    }
}
