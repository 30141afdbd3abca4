package io.quorate.cli.bench;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.client.AccessException;
import io.quorate.client.HttpStatusException;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.TransactionResult;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.http.HttpTimeoutException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Names of failure kinds in the result: codes of the ledger and the RPC, and those defined here. */
final class FailureKinds {
    static final String CONNECTION_REFUSED = "CONNECTION_REFUSED";
    static final String CONNECTION_LOST = "CONNECTION_LOST";

    /** The request timed out. Distinct from a response that the transaction is not final yet. */
    static final String NO_ANSWER = "NO_ANSWER_IN_TIME";

    /** The response violates JSON-RPC or the method's schema. */
    static final String MALFORMED = "MALFORMED_ANSWER";

    private static final Pattern CODE = Pattern.compile("[A-Z][A-Z0-9_]{0,39}");

    private FailureKinds() {}

    /** The kind of a call that got no JSON-RPC response. */
    static String of(IOException failure) {
        if (failure instanceof AccessException access) {
            return access.reason().name();
        }
        if (failure instanceof HttpStatusException http && http.status() != 200) {
            return "HTTP_" + http.status();
        }
        if (failure instanceof HttpTimeoutException) {
            return NO_ANSWER;
        }
        if (failure instanceof ConnectException) {
            return CONNECTION_REFUSED;
        }
        return failure instanceof SocketException || failure instanceof EOFException || failure instanceof SSLException
                ? CONNECTION_LOST
                : MALFORMED;
    }

    /** The kind of a JSON-RPC error object: the ledger's code if there is one, otherwise the RPC's. */
    static String of(RpcErrorException error) {
        Optional<String> code = error.data("code").filter(CODE.asMatchPredicate());
        if (code.isPresent()) {
            return code.get();
        }
        return Arrays.stream(ErrorCode.values())
                .filter(known -> known.number() == error.code())
                .map(ErrorCode::name)
                .findFirst()
                .orElse(error.code() == 0 ? MALFORMED : "RPC_" + error.code());
    }

    /** The kind of a transaction that the node did not report as successful. */
    static String of(Submission submission) {
        if (submission instanceof Submission.Final done && done.result() instanceof TransactionResult.Failed failed) {
            return CODE.matcher(failed.code()).matches() ? failed.code() : MALFORMED;
        }
        if (submission instanceof Submission.Pending) {
            return ErrorCode.NOT_FINAL_IN_TIME.name();
        }
        return (submission instanceof Submission.Pruned ? RejectionCode.ALREADY_EXECUTED : RejectionCode.EXPIRED)
                .name();
    }
}
