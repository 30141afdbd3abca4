package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.require;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** The golden encodings of the protocol, as seeds. */
public final class GoldenSeeds {
    private GoldenSeeds() {}

    /** The content of the files whose names match a glob. */
    public static List<byte[]> of(String glob) throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        try (var files = Files.newDirectoryStream(Path.of("../../protocol/src/test/resources/golden"), glob + ".hex")) {
            for (Path file : files) {
                seeds.add(HexFormat.of().parseHex(String.join("", Files.readAllLines(file))));
            }
        }
        require(!seeds.isEmpty(), "there are golden files " + glob);
        return seeds;
    }
}
