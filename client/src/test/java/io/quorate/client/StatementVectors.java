package io.quorate.client;

import static io.quorate.client.ApprovalChain.ANN;
import static io.quorate.client.ApprovalChain.APP;
import static io.quorate.client.ApprovalChain.RELEASE;
import static io.quorate.modules.statements.Request.APPROVE;
import static io.quorate.modules.statements.Request.REJECT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Statements with their request hashes and signatures, and the parts of which no statement can be built. */
final class StatementVectors {
    private static final String TOPIC = "alice/release";

    private final VectorFiles out;
    private final ChainId chain;

    StatementVectors(VectorFiles out) {
        this.out = out;
        this.chain = VectorChain.basic(out).ledger.genesis.chain();
    }

    void generate() {
        Request empty = new Request("", "", List.of(), Optional.empty());
        Request limited = new Request("Two\nlines", "", List.of(APP), Optional.of(new BlockTime(1_803_859_200_000L)));
        Request largest = new Request(
                "\u00e9".repeat(1024),
                "http://" + "x".repeat(505),
                IntStream.range(0, 16)
                        .mapToObj(i -> ApprovalChain.subject(i == 0 ? "\u20ac".repeat(85) : "file " + i, ""))
                        .toList(),
                Optional.of(new BlockTime(253_402_300_799_000L)));
        VoteStatement approval = VoteStatement.vote(chain, TOPIC, RELEASE, ANN, APPROVE, "");
        valid("an approval", approval, "ed25519");
        valid(
                "a rejection with a comment",
                VoteStatement.vote(chain, TOPIC, limited, ANN, REJECT, " e\u0301 \ud83d\udc4e "),
                "ed25519");
        valid("a withdrawal", VoteStatement.withdrawal(chain, TOPIC, limited, ANN, "by mistake"), "ed25519");
        valid("an empty request", VoteStatement.vote(chain, TOPIC, empty, ANN, "Monday", ""), "ed25519");
        valid(
                "valid until the time 0",
                VoteStatement.withdrawal(
                        chain, TOPIC, new Request("", "", List.of(), Optional.of(BlockTime.EPOCH)), ANN, ""),
                "ed25519");
        valid(
                "the largest request",
                VoteStatement.vote(chain, TOPIC, largest, ANN, APPROVE, "x".repeat(256)),
                "ed25519");
        String neighbours =
                " ~\u00a0\u061b\u061d\u200a\u200c\u200d\u2010\u2027\u202f\u205f\u2070\ufefe\uff00\udb40\udc80";
        valid(
                "the neighbours of the refused characters",
                VoteStatement.vote(chain, TOPIC, empty, ANN, neighbours, ""),
                "ed25519");
        valid("a post-quantum key", approval, "ml-dsa-65");
        valid("a hybrid key", approval, "ed25519+ml-dsa-65");
        invalid(approval);
    }

    private void invalid(VoteStatement valid) {
        IntStream.of(
                        0, 0x0a, 0x1f, 0x7f, 0x9f, 0x61c, 0x200b, 0x200e, 0x200f, 0x2028, 0x202e, 0x2060, 0x206f,
                        0xfeff, 0xe0000, 0xe007f)
                .forEach(refused -> invalid(String.format(Locale.ROOT, "U+%04X in a comment", refused), valid)
                        .put("comment", Character.toString(refused)));
        invalid("a comment of 257 bytes", valid).put("comment", "\u00e9".repeat(128) + "x");
        invalid("an empty value", valid).put("value", "");
        invalid("a line feed in the topic", valid).put("topic", "a\nb");
        invalid("a voter without a member", valid).put("voter", "ann");
        request("a carriage return in the description", valid).put("description", "a\r\nb");
        request("a description of 2,049 bytes", valid).put("description", "x".repeat(2049));
        request("a link of another scheme", valid).put("link", "file:///etc/passwd");
        request("a link that ends with a line feed", valid).put("link", "https://example.org\n");
        request("a link of 513 characters", valid).put("link", "http://" + "x".repeat(506));
        request("a validity that ends within a second", valid).put("validUntilMillis", 1_500);
        request("a validity that ends in the year 10000", valid).put("validUntilMillis", 253_402_300_800_000L);
        request("two subjects of one name", valid).set("subjects", PolicyCase.json(List.of(APP, APP)));
        request("17 subjects", valid)
                .set(
                        "subjects",
                        PolicyCase.json(IntStream.range(0, 17)
                                .mapToObj(i -> ApprovalChain.subject("f" + i, ""))
                                .toList()));
        for (String name : List.of("", " app", "app ", "x".repeat(256))) {
            request("the subject \"" + name + "\"", valid)
                    .withObject("/subjects/0")
                    .put("name", name);
        }
    }

    private ObjectNode request(String name, VoteStatement valid) {
        return invalid(name, valid).withObject("/request");
    }

    private ObjectNode invalid(String name, VoteStatement valid) {
        return parts(name, valid).put("valid", false);
    }

    private void valid(String name, VoteStatement statement, String scheme) {
        byte[] seed = VectorChain.seed(ANN, VectorChain.scheme(scheme));
        parts(name, statement)
                .put("valid", true)
                .put("requestHash", statement.request().hash().toHex())
                .put("statement", statement.text())
                .put("scheme", scheme)
                .put("seed", VectorFiles.hex(seed))
                .put(
                        "signature",
                        VoteSignature.sign(VectorChain.scheme(scheme).signer(seed), statement)
                                .toText());
    }

    private ObjectNode parts(String name, VoteStatement statement) {
        Request request = statement.request();
        ObjectNode vector = out.add("statements", name).put("genesis", "basic").put("topic", statement.decision());
        ObjectNode asked = vector.putObject("request")
                .put("description", request.description())
                .put("link", request.link());
        asked.set("subjects", PolicyCase.json(request.subjects()));
        request.validUntil().ifPresent(end -> asked.put("validUntilMillis", end.millis()));
        vector.put("voter", statement.voter());
        statement.value().ifPresent(value -> vector.put("value", value));
        return vector.put("comment", statement.comment());
    }
}
