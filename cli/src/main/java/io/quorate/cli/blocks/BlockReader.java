package io.quorate.cli.blocks;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.BlockPage;
import io.quorate.api.rpc.ChainAnswers.EncodedProof;
import io.quorate.api.rpc.ChainAnswers.Finalization;
import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.api.rpc.ChainAnswers.Header;
import io.quorate.api.rpc.ChainAnswers.WeightedValidator;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.HistoryJson.TransactionPage;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.cli.blocks.BlockReport.Certification;
import io.quorate.cli.blocks.BlockReport.Seat;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Fetches a block from a node, and verifies its header and certificate if the genesis is known. */
record BlockReader(RpcClient client) {

    private static final int LISTED_TRANSACTIONS = 20;

    /**
     * Reads a block, by default the newest.
     *
     * @param required if present, the block must be proven from it
     * @throws OperatorException if a call fails, a proof is false, or a required proof is not available
     */
    BlockReport read(Optional<Height> wanted, Optional<ReceiptTrust> required) throws InterruptedException {
        BlockHeader header = header(wanted);
        Optional<Finalization> claimed = header.height().equals(Height.ZERO)
                ? Optional.empty()
                : ifAvailable("chain.certificate", at(header.height()), Finalization.class);
        Optional<ReceiptTrust> known = required.or(() -> builtIn(header.chain()));
        if (known.isEmpty()) {
            return unverified(header, claimed, "pass the genesis file with --chain, or save it in a profile");
        }
        ReceiptTrust trust = known.get();
        ObjectNode parameters = at(header.height());
        trust.trusted().ifPresent(pin -> parameters.put("from", pin.height().number()));
        EncodedProof encoded;
        try {
            encoded = client.tryCall("chain.proof", parameters, EncodedProof.class);
        } catch (RpcErrorException e) {
            String reason = "the node gave no proof: " + e.getMessage();
            if (e.code() == ErrorCode.STALE.number() && header.height().equals(Height.ZERO)) {
                reason = "this node has not finalized any block yet: quorate diagnose says why";
            }
            if (required.isPresent()) {
                throw OperatorException.failure("block " + header.height() + " is not verified: " + reason, e);
            }
            return unverified(header, claimed, reason);
        } catch (IOException e) {
            throw client.unreachable(e);
        }
        Receipt.Step certified = verify(header, decode(encoded::decode), trust);
        return new BlockReport(
                Header.of(header),
                header.height().equals(Height.ZERO)
                        ? Optional.empty()
                        : Optional.of(proven(certified, trust.genesis(), claimed)),
                transactions(header),
                true,
                basis(trust));
    }

    /** Takes only the canonical bytes from the answer, as a proof covers nothing else. */
    private BlockHeader header(Optional<Height> wanted) throws InterruptedException {
        Header answer = wanted.isPresent()
                ? client.call("chain.block", at(wanted.get()).put("limit", 0), BlockPage.class)
                        .header()
                : client.call("chain.head", Head.class).header();
        BlockHeader header = decode(() -> BlockHeader.fromBytes(answer.header().toBytes()));
        if (wanted.isPresent() && !wanted.get().equals(header.height())) {
            throw invalid("it sent block " + header.height() + " in place of block " + wanted.get());
        }
        return header;
    }

    private static Optional<ReceiptTrust> builtIn(ChainId chain) {
        return Chains.builtIn(chain).map(genesis -> new ReceiptTrust(genesis, Optional.empty()));
    }

    private static Receipt.Step verify(BlockHeader header, BlockProof proof, ReceiptTrust trust) {
        Optional<Outcome.Unproven> refusal = new OfflineVerifier(trust.genesis()).verify(proof, trust.trusted());
        if (refusal.isPresent()) {
            throw ReceiptTrust.refused(refusal.get(), "block " + header.height());
        }
        if (!proof.proven().equals(header)) {
            throw invalid("its proof is for another block than the one that it sent");
        }
        // The header names its leader by an index, which would mean another validator in the set of a later epoch.
        if (!proof.last().set().hash().equals(header.validators())) {
            if (trust.trusted()
                    .filter(pin -> pin.height().isAfter(header.height()))
                    .isPresent()) {
                throw OperatorException.failure("the validators changed between block " + header.height()
                        + " and the trusted block: name an earlier block with --trusted");
            }
            throw invalid("its certificate is not of the validators of block " + header.height());
        }
        return proof.last();
    }

    private static String basis(ReceiptTrust trust) {
        Genesis genesis = trust.genesis();
        return trust.trusted()
                        .map(pin -> "from the trusted block " + pin.height())
                        .orElse("from the genesis") + " of " + genesis.name()
                + (genesis.development() ? ", a development chain" : "");
    }

    private static Certification proven(Receipt.Step step, Genesis genesis, Optional<Finalization> claimed) {
        Map<PublicKey, String> founders = new TreeMap<>();
        genesis.members().forEach(founder -> founders.put(founder.consensusKey(), founder.name()));
        List<Seat> seats = new ArrayList<>();
        for (ValidatorIndex index : step.set().indexes()) {
            Validator validator = step.set().get(index);
            seats.add(new Seat(
                    founders.getOrDefault(validator.key(), claimedName(claimed, index.number())),
                    founders.containsKey(validator.key()),
                    Optional.of(validator.power()),
                    step.certificate().signers().contains(index)));
        }
        return new Certification(step.header().height(), step.certificate().view(), seats);
    }

    private BlockReport unverified(BlockHeader header, Optional<Finalization> claimed, String reason)
            throws InterruptedException {
        return new BlockReport(
                Header.of(header), claimed.map(BlockReader::asClaimed), transactions(header), false, reason);
    }

    private static Certification asClaimed(Finalization claimed) {
        List<Seat> seats = new ArrayList<>();
        for (int index = 0; index < Math.min(claimed.validators(), ValidatorSet.LIMIT); index++) {
            seats.add(new Seat(
                    claimedName(Optional.of(claimed), index),
                    false,
                    claimedAt(claimed, index).map(WeightedValidator::power),
                    claimed.signers().contains(index)));
        }
        return new Certification(claimed.certifiedHeight(), claimed.view(), seats);
    }

    private static String claimedName(Optional<Finalization> claimed, int index) {
        return claimed.flatMap(answer -> claimedAt(answer, index))
                .flatMap(one -> one.validator().name())
                .orElse("#" + index);
    }

    private static Optional<WeightedValidator> claimedAt(Finalization claimed, int index) {
        return claimed.set().filter(set -> index < set.size()).map(set -> set.get(index));
    }

    private List<TransactionSummary> transactions(BlockHeader header) throws InterruptedException {
        int limit = Math.min(LISTED_TRANSACTIONS, header.transactionCount());
        if (limit == 0) {
            return List.of();
        }
        long height = header.height().number();
        ObjectNode range =
                Json.object().put("fromHeight", height).put("toHeight", height).put("limit", limit);
        return ifAvailable("tx.list", range, TransactionPage.class).stream()
                .flatMap(page -> page.transactions().stream())
                .limit(limit)
                .toList();
    }

    /** Empty if the node has only the block's header. */
    private <T extends Record> Optional<T> ifAvailable(String method, ObjectNode parameters, Class<T> type)
            throws InterruptedException {
        return client.typed(method, node -> {
            try {
                return Optional.of(node.call(method, parameters, type));
            } catch (RpcErrorException e) {
                if (e.code() == ErrorCode.NOT_FOUND.number()) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    private static ObjectNode at(Height height) {
        return Json.object().put("height", height.number());
    }

    private static <T> T decode(Supplier<T> decoder) {
        try {
            return decoder.get();
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static OperatorException invalid(String reason) {
        return OperatorException.failure("invalid response from the node: " + reason + "; try another node");
    }
}
