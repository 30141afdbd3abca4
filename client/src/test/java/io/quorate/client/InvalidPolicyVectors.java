package io.quorate.client;

import static io.quorate.client.ApprovalChain.ANN;
import static io.quorate.client.ApprovalChain.BEN;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.crypto.signature.PublicKey;
import java.util.Collections;
import java.util.List;

/** Policies that break one rule each. A verifier refuses them before it looks at a receipt, so they come without one. */
final class InvalidPolicyVectors {
    private static final String KEY = ApprovalChain.key(ANN).toString();
    private static final String ONE = "'groups':[[" + approver(ANN, KEY) + "]]";

    private final VectorFiles out;
    private final String chain;

    InvalidPolicyVectors(VectorFiles out) {
        this.out = out;
        this.chain = VectorChain.basic(out).ledger.genesis.chain().hash().toHex();
    }

    void generate() {
        structure();
        approvers();
        keys();
        periods();
    }

    private void structure() {
        add("a policy of another chain", ONE).put("genesis", "defaults");
        add("no groups", "'groups':[]");
        add("an empty group", ONE.replace("]]", "],[]]") + ",'minGroups':1");
        add("names without keys", "'groups':[['" + ANN + "']]");
        add("an unknown member", ONE + ",'quorum':'groups'");
        add("a member twice", ONE + "," + ONE);
        add("a member that is null", ONE + ",'minGroups':null");
        add("no group is required", ONE + ",'minGroups':0");
        add("more groups are required than exist", ONE + ",'minGroups':2");
        add("no signature is required", ONE + ",'perGroup':0");
        add("a threshold above the smallest group", ONE + ",'perGroup':2");
        add("a threshold with a fraction", ONE + ",'perGroup':1.0");
        add("a malformed pin", ONE + ",'trusted':'7'");
    }

    private void approvers() {
        add("a name without its member", ONE.replace("alice/", ""));
        add("a name with a space", ONE.replace(ANN, "alice/a b"));
        add("a name twice", with(approver(ANN, ApprovalChain.key(BEN).toString())));
        add("a key under two names", with(approver(BEN, KEY)));
        add(
                "a key under two names, once in hex",
                with(approver(BEN, ApprovalChain.signer(ANN).publicKey().toHex())));
        add(
                "a key under two names, once as a security key",
                with(approver(BEN, ApprovalChain.securityKey(ANN).toString())));
        PublicKey whole = PublicKey.of(new byte[35]);
        add(
                "a key under two names, once as its address",
                with(approver(BEN, whole.address().toHex())).replace(KEY, whole.toHex()));
    }

    private void keys() {
        String entry = "{'key':'" + KEY + "'}";
        add("an approver without keys", ONE.replace(entry, ""));
        add("an approver with 33 keys", ONE.replace(entry, String.join(",", Collections.nCopies(33, entry))));
        add("an RSA key", ONE.replace(KEY, "ssh-rsa AAAAB3NzaC1yc2E="));
        add("a key of 33 bytes", ONE.replace(KEY, "11".repeat(33)));
        add("a key of 4,097 bytes", ONE.replace(KEY, "11".repeat(4097)));
        add("an odd number of hex digits", ONE.replace(KEY, "1".repeat(71)));
        add("the address of an SSH key", ONE.replace(KEY, "0000" + "11".repeat(32)));
        add("an address with the length 32,768", ONE.replace(KEY, "8000" + "11".repeat(32)));
        add("an unpaired surrogate in the comment of a key", ONE.replace(KEY, KEY + " \\ud800"));
    }

    private void periods() {
        for (String time : List.of(
                "2027-03-01",
                "2027-03-01T00:00Z",
                "2027-03-01T00:00:00.000Z",
                "2027-03-01T00:00:00+00:00",
                "2027-03-01t00:00:00z",
                "2027-02-29T00:00:00Z",
                "2027-03-01T24:00:00Z",
                "2016-12-31T23:59:60Z",
                "+12027-03-01T00:00:00Z")) {
            add("the time " + time, ONE.replace(KEY, KEY + "','validFrom':'" + time));
        }
        add(
                "an empty period",
                ONE.replace(KEY, KEY + "','validFrom':'2027-03-01T00:00:00Z','validUntil':'2027-03-01T00:00:00Z"));
    }

    private static String approver(String name, String key) {
        return "{'name':'" + name + "','keys':[{'key':'" + key + "'}]}";
    }

    private static String with(String secondApprover) {
        return ONE.replace("]]", "],[" + secondApprover + "]]");
    }

    private ObjectNode add(String name, String members) {
        return out.add("policies", name)
                .put("genesis", "basic")
                .put("policy", ("{'chain':'" + chain + "'," + members + "}").replace('\'', '"'))
                .put("verdict", "invalid-policy");
    }
}
