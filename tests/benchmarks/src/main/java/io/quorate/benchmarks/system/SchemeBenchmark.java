package io.quorate.benchmarks.system;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.simulator.report.ViewCost;
import io.quorate.simulator.scenario.Costs;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/benchmark schemes}: measures each signature scheme, and simulates networks with these costs. */
@Command(
        name = "scripts/benchmark schemes",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Measure each signature scheme on this machine, and simulate networks with these costs.",
        footer = {"", "Example:", "  scripts/benchmark schemes --validators 25,100 --megabits 10000"})
public final class SchemeBenchmark implements Callable<Integer> {
    private static final int SIGNATURES = 300;
    private static final int ROUNDS = 5;
    private static final int VIEWS = 6;
    private static final int VOTE_BYTES = 105;

    @Option(names = "--validators", split = ",", paramLabel = "N", description = "Default: 4,7,25,100.")
    private List<Integer> sizes = List.of(4, 7, 25, 100);

    @Option(
            names = "--megabits",
            paramLabel = "N",
            description = "Upload bandwidth of a validator, in Mbit/s. Default: 1000.")
    private long megabits = 1_000;

    private SchemeBenchmark() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SchemeBenchmark()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (megabits < 1 || sizes.stream().anyMatch(size -> size < 2 || size > ValidatorSet.LIMIT)) {
            System.err.println(
                    "scripts/benchmark: give 2 to " + ValidatorSet.LIMIT + " --validators, and 1 or more --megabits");
            return 2;
        }
        String machine = Figures.machine();
        Figures figures = new Figures(SignatureSchemes.IDS);
        for (int column = 0; column < SignatureSchemes.IDS.size(); column++) {
            Costs costs = measure(
                    SignatureSchemes.byId(SignatureSchemes.IDS.get(column)).orElseThrow());
            figures.add("sign, us", column, (double) costs.signMicros());
            figures.add("check, us", column, (double) costs.checkMicros());
            for (int size : sizes) {
                ViewCost view = ViewCost.of(size, costs, VIEWS);
                figures.add(size + " validators: a view, ms", column, view.millis());
                figures.add(size + " validators: checks of each", column, view.checks());
                figures.add(size + " validators: KB sent by each", column, view.bytes() / 1e3);
            }
        }
        new PrintStream(System.out, true, StandardCharsets.UTF_8).println(figures.table() + "\n" + machine);
        return 0;
    }

    /** Processor time in the fastest round, as the first ones warm the compiler up. */
    private Costs measure(SignatureScheme scheme) {
        Signer signer = DevelopmentKeys.ALICE.consensus(scheme).signer();
        long sign = Long.MAX_VALUE;
        long check = Long.MAX_VALUE;
        Signature[] signatures = new Signature[SIGNATURES];
        for (int round = 0; round < ROUNDS; round++) {
            sign = Math.min(sign, micros(i -> signatures[i] = signer.sign(message(i))));
            check = Math.min(check, micros(i -> {
                if (!scheme.verify(signer.publicKey(), message(i), signatures[i])) {
                    throw new IllegalStateException(scheme.id() + " refuses its own signature");
                }
            }));
        }
        return new Costs(scheme.signatureLength(), sign, check, megabits);
    }

    private static byte[] message(int number) {
        return ByteBuffer.allocate(VOTE_BYTES).putInt(number).array();
    }

    private static long micros(IntConsumer each) {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        long start = clock.getCurrentThreadCpuTime();
        IntStream.range(0, SIGNATURES).forEach(each);
        return Math.round((clock.getCurrentThreadCpuTime() - start) / 1e3 / SIGNATURES);
    }
}
