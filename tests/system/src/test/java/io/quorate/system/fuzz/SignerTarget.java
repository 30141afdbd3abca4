package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.canonical;

import io.quorate.protocol.codec.SignerCodec;
import java.io.IOException;
import java.util.List;

/** Both directions of the link between a node and its signer. */
final class SignerTarget implements FuzzTarget {
    @Override
    public List<byte[]> seeds() throws IOException {
        return GoldenSeeds.of("signer-*");
    }

    @Override
    public boolean accepts(byte[] input) {
        return canonical(input, SignerCodec::decodeCall, SignerCodec::encode).isPresent()
                | canonical(input, SignerCodec::decodeReply, SignerCodec::encode)
                        .isPresent();
    }
}
