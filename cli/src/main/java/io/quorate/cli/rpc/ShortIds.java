package io.quorate.cli.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.FoundBlock;
import io.quorate.api.rpc.ChainAnswers.FoundIds;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.IdPrefix;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Completes a shortened id, for a command that only looks something up. Whatever signs or verifies needs the whole id. */
public record ShortIds(RpcClient node) {
    /**
     * Reads an argument.
     *
     * @throws OperatorException if it is not the beginning of an id
     */
    public static IdPrefix parse(String text) {
        return OperatorException.check(text + ": ", () -> IdPrefix.parse(text));
    }

    public TransactionId transaction(IdPrefix prefix) throws InterruptedException {
        return prefix.isWhole()
                ? new TransactionId(Hash.fromHex(prefix.digits()))
                : only("final transaction", prefix, find(prefix).transactions(), TransactionId::hash);
    }

    public FoundBlock block(IdPrefix prefix) throws InterruptedException {
        return only(
                "final block",
                prefix,
                find(prefix).blocks(),
                block -> block.id().hash());
    }

    private FoundIds find(IdPrefix prefix) throws InterruptedException {
        return node.call("chain.find", Json.object().put("prefix", prefix.digits()), FoundIds.class);
    }

    /**
     * The one candidate with the prefix.
     *
     * @throws OperatorException if there is none, or several
     */
    public static <T> T only(String kind, IdPrefix prefix, List<T> candidates, Function<T, Hash> id) {
        List<T> matching =
                candidates.stream().filter(one -> prefix.matches(id.apply(one))).toList();
        if (matching.isEmpty()) {
            throw OperatorException.failure("this node has no " + kind + " whose id begins with " + prefix.digits()
                    + ": check the digits, or ask an archive node");
        }
        if (matching.size() > 1) {
            throw OperatorException.usage("more than one " + kind + " has an id that begins with " + prefix.digits()
                    + ": name one of "
                    + matching.stream().map(one -> id.apply(one).toHex()).collect(Collectors.joining(", ")));
        }
        return matching.getFirst();
    }
}
