package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Writes the vectors of the specification to target/vectors, and compares them with the published ones. The generators
 * state each verdict themselves and never ask the verifier: VectorsTest does that.
 */
@Tag("full")
class VectorGeneratorTest {
    @Test
    void thisVersionStillWritesThePublishedVectors() throws IOException {
        VectorFiles out = new VectorFiles();
        new EncodingVectors(out).generate();
        new ReceiptVectors(out).generate();
        new ForgedVectors(out).generate();
        new ContentVectors(out).generate();
        new StatementVectors(out).generate();
        new ApprovalVectors(out).generate();
        new ForgedApprovalVectors(out).generate();
        new LogVectors(out).generate();
        new LogV2Vectors(out).generate();
        new LogV3Vectors(out).generate();
        new PrivateLogVectors(out).generate();

        Path written = Path.of("target/vectors");
        for (String name : out.write(written)) {
            assertThat(written.resolve(name)).hasSameBinaryContentAs(Path.of("../../docs/spec/vectors", name));
        }
    }
}
