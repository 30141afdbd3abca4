package io.quorate.cli.transactions;

import io.quorate.cli.terminal.DataStreams;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that make a write or a deletion depend on the key's current value. */
final class ExpectedValue {
    @Option(names = "--if-value", paramLabel = "TEXT", description = "Fail unless the key has this value.")
    private Optional<String> text = Optional.empty();

    @Option(
            names = "--if-value-file",
            paramLabel = "FILE",
            description = "Fail unless the key's value is the content of this file; - for standard input.")
    private Optional<String> file = Optional.empty();

    boolean readsStandardInput() {
        return file.equals(Optional.of(DataStreams.STANDARD_INPUT));
    }

    Optional<Bytes> read(DataStreams data) {
        if (text.isPresent() && file.isPresent()) {
            throw OperatorException.usage("--if-value and --if-value-file are mutually exclusive");
        }
        return text.map(Bytes::ofText).or(() -> file.map(name -> data.file(name, KvCalls.MAX_VALUE_BYTES)));
    }
}
