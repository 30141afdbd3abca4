package io.quorate.node.health;

import java.time.Instant;
import java.util.Optional;

/**
 * The state of the certificate chain that the RPC port serves. The log, the metrics and {@code consensus.health} all
 * present this record.
 *
 * @param notBefore the time from which all certificates of the chain are valid
 * @param notAfter the time at which the first of them expires
 * @param reloadFailed whether the files hold something else now, which the node cannot use
 */
public record CertificateStatus(Limit notBefore, Limit notAfter, boolean reloadFailed) {
    /**
     * One end of the chain's validity.
     *
     * @param certificate names the certificate of the chain that sets it, such as "the TLS certificate"
     */
    public record Limit(Instant time, String certificate) {}

    /** Something that the operator must act on. */
    public record Problem(String text, String remedy) {}

    public boolean isValidAt(Instant now) {
        return !now.isBefore(notBefore.time()) && !now.isAfter(notAfter.time());
    }

    /** Present if the chain is not valid now, or expires soon. */
    public Optional<Problem> validityProblem(Instant now) {
        if (now.isAfter(notAfter.time())) {
            return Optional.of(new Problem(
                    notAfter.certificate() + " expired at " + notAfter.time(), "renew the TLS certificate"));
        }
        if (now.isBefore(notBefore.time())) {
            return Optional.of(new Problem(
                    notBefore.certificate() + " is not valid before " + notBefore.time(),
                    "check this machine's clock, or wait until then"));
        }
        if (Headroom.endsSoon(notBefore.time(), notAfter.time(), now)) {
            return Optional.of(new Problem(
                    notAfter.certificate() + " expires at " + notAfter.time(), "renew the TLS certificate"));
        }
        return Optional.empty();
    }

    /**
     * Present while a reload fails. Only the log has the reason, which concerns the key file and is not for every
     * reader.
     */
    public Optional<Problem> reloadProblem() {
        return reloadFailed
                ? Optional.of(new Problem(
                        "the TLS files have changed and cannot be used, so the previous certificate is still served",
                        "correct the TLS files as the node's log says"))
                : Optional.empty();
    }
}
