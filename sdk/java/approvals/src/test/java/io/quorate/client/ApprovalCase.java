package io.quorate.client;

import io.quorate.apps.approvals.client.ApprovalResult.Cause;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.ApprovalsProto.Lapse;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.protocol.receipt.Check;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A case of approvals.json. Its question may be changed until one of the last methods states the answer. */
record ApprovalCase(ObjectNode vector) {
    ApprovalCase with(String member, String text) {
        vector.put(member, text);
        return this;
    }

    ApprovalCase with(String member, long number) {
        vector.put(member, number);
        return this;
    }

    ApprovalCase policy(Hash pin) {
        return with("policy", pin.toHex());
    }

    ApprovalCase subjects(Subject... subjects) {
        ArrayNode list = vector.putArray("subjects");
        for (Subject subject : subjects) {
            list.addObject()
                    .put("name", subject.getName())
                    .put("sha256", VectorFiles.hex(subject.getSha256().toByteArray()));
        }
        return this;
    }

    ApprovalCase acceptingOlderVersions() {
        vector.put("acceptOlderVersions", true);
        return this;
    }

    void is(int attempt, Status status, String... missing) {
        vector.put("verdict", status == Status.APPROVED ? "approved" : "unapproved")
                .put("attempt", attempt)
                .put("status", status.name());
        Stream.of(missing).forEach(name -> vector.withArray("missing").add(name));
    }

    void is(int attempt, Lapse lapse) {
        is(attempt, Status.LAPSED);
        vector.put("lapse", lapse.name());
    }

    void is(Cause cause) {
        vector.put("verdict", "unapproved").put("cause", cause.id());
    }

    void is(Check check) {
        vector.put("verdict", "refused").put("check", check.id());
    }
}
