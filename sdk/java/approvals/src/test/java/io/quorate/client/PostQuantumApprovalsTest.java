package io.quorate.client;

import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy needs no key that a quantum computer could break. */
@Tag("full")
class PostQuantumApprovalsTest {
    @ParameterizedTest
    @ValueSource(strings = {"ml-dsa-65", "ed25519+ml-dsa-65", "falcon-1024-round3"})
    void postQuantumKeysAmendOpenApproveAndWithdraw(String schemeId) {
        SignatureScheme scheme = VectorChain.scheme(schemeId);
        Map<String, Signer> keys = new HashMap<>();
        VectorFiles unpublished = new VectorFiles();
        ApprovalChain chain = new ApprovalChain(
                unpublished,
                VectorChain.ofScheme(unpublished, "post-quantum", schemeId),
                name -> keys.computeIfAbsent(name, first -> scheme.signer(VectorChain.seed(name, scheme))),
                version -> {});

        chain.open(chain.replacement(), "ann", "ben");
        Opening release = chain.open(chain.request(), "ann", "dan");
        assertThat(status(chain)).isEqualTo(Status.APPROVED);

        chain.vote(release, WITHDRAW, "dan");
        assertThat(status(chain)).isEqualTo(Status.WAITING);
    }

    private static Status status(ApprovalChain chain) {
        ApprovalQuery query = ApprovalQuery.of(
                ApprovalChain.pin(chain.first),
                ApprovalChain.RELEASE,
                List.of(ApprovalChain.APP),
                Instant.ofEpochMilli(chain.now()));
        ApprovalResult result = new ApprovalReceipts(chain.vectors.ledger.genesis, Optional.empty())
                .verify(chain.receipt(chain.first), query);
        return ((ApprovalResult.Judged) result).verdict().getStatus();
    }
}
