package io.quorate.cli.audit;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.EncodedProof;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.OfflineVerifier;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Height;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The receipt of a block: a file with the result of {@code chain.proof}, as JSON (receipts.md). */
final class BlockReceipt {
    private BlockReceipt() {}

    /** Fetches the proof of a block, and checks that it is of that height. It does not verify it. */
    static BlockProof fetch(RpcClient rpc, Height height, Optional<TrustedBlock> trusted) throws InterruptedException {
        ObjectNode parameters = Json.object().put("height", height.number());
        trusted.ifPresent(block -> parameters.put("from", block.height().number()));
        EncodedProof answer = rpc.call("chain.proof", parameters, EncodedProof.class);
        BlockProof proof;
        try {
            proof = answer.decode();
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure("the node sent a malformed proof: try another node", e);
        }
        if (!proof.proven().height().equals(height)) {
            throw OperatorException.failure("the node's proof is of another block: try another node");
        }
        return proof;
    }

    static byte[] encode(BlockProof proof) {
        return Json.of(EncodedProof.of(proof)).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** No other receipt begins with a brace, which is not the tag of any of its fields. */
    static boolean begins(byte[] file) {
        return file.length > 0 && file[0] == '{';
    }

    /** Verifies a file, prints the outcome, and returns whether the block is proven. */
    static boolean verify(byte[] file, Optional<TrustedBlock> trusted, ReceiptReport report) {
        BlockProof proof;
        try {
            proof = Json.parse(Json.read(file), EncodedProof.class).decode();
        } catch (IllegalArgumentException e) {
            report.print(new Outcome.Unproven(Check.FORM, "not a valid receipt of a block: " + e.getMessage()));
            return false;
        }
        Optional<Outcome.Unproven> refusal = new OfflineVerifier(report.genesis()).verify(proof, trusted);
        refusal.ifPresentOrElse(report::print, () -> report.print(proof, trusted.isPresent()));
        return refusal.isEmpty();
    }
}
