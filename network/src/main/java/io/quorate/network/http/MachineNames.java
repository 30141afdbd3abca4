package io.quorate.network.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Finds the names that the hosts file gives to this machine, as in Debian's {@code 127.0.1.1 db.example.org db}. No
 * name server is asked, because its answer could be slow, or an attacker's.
 */
final class MachineNames {
    private MachineNames() {}

    /** The names in lower case; none on a system without these files. */
    static List<String> read() {
        try (Stream<String> hosts = Files.lines(Path.of("/etc/hosts"), StandardCharsets.ISO_8859_1)) {
            return in(hosts, String.join("", Files.readAllLines(Path.of("/proc/sys/kernel/hostname"))));
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    /** All names on those lines of a hosts file that have the host name. */
    static List<String> in(Stream<String> hosts, String hostName) {
        String own = hostName.toLowerCase(Locale.ROOT);
        return hosts.map(line -> line.toLowerCase(Locale.ROOT).split("#", 2)[0].strip())
                .map(line -> Stream.of(line.split("\\s+", -1)).skip(1).toList())
                .filter(names -> names.contains(own))
                .flatMap(List::stream)
                .toList();
    }
}
