package io.quorate.network.p2p.discovery;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.jmdns.JmDNS;
import javax.jmdns.ServiceInfo;

/**
 * The child process of {@link MulticastDns}: it runs JmDNS, and holds no key. It ends when its standard input does, so it
 * never outlives the node.
 *
 * <pre>
 *   arguments  SERVICE PORT (ADDRESS RECORD)...   the record to announce in the network of each local address
 *   output     "record " RECORD                   each second, for some of the records that it knows
 *              "works " ADDRESSES                whose networks it hears, when they change
 *              any other line                     why it ends
 * </pre>
 */
final class MulticastDnsMain {
    static final String RECORD_LINE = "record ";
    static final String WORKS_LINE = "works ";
    static final String RECORD_KEY = "r";

    private static final int READ_PAUSE_MS = 5;
    private static final int ROUND_MS = 1_000;
    private static final int RECORDS_PER_ROUND = 16;
    private static final int MAX_SILENT_ROUNDS = 30;

    @SuppressWarnings("SystemOut") // the node reads it
    private static final PrintStream NODE = System.out;

    private MulticastDnsMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        // JmDNS would go on without the thread. The message is left out, because it may quote an untrusted peer's
        // packet.
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> end(failure.getClass().getName()));
        new Thread(MulticastDnsMain::awaitNode, "node").start();
        String service = arguments[0];
        int port = Integer.parseInt(arguments[1]);
        Map<String, JmDNS> networks = new LinkedHashMap<>();
        List<String> own = new ArrayList<>();
        String failure = "no network interface supports multicast";
        for (int i = 2; i < arguments.length; i += 2) {
            try {
                // Without a name, JmDNS would wait for a reverse look-up.
                byte[] local = InetAddress.getByName(arguments[i]).getAddress();
                networks.put(
                        arguments[i],
                        announce(InetAddress.getByAddress("quorate", local), service, port, arguments[i + 1]));
                own.add(arguments[i + 1]);
            } catch (IOException e) {
                failure = "UDP port 5353: " + e.getMessage();
            }
        }
        if (networks.isEmpty()) {
            end(failure);
        }
        report(networks, service, own);
        end("its own packets have not arrived: check that no firewall drops UDP port 5353");
    }

    private static JmDNS announce(InetAddress local, String service, int port, String record) throws IOException {
        // Under a name that was used before, others would keep the old record.
        String name = "quorate-" + UUID.randomUUID();
        JmDNS network = JmDNS.create(local, name, READ_PAUSE_MS);
        network.registerService(ServiceInfo.create(service, name, port, 0, 0, Map.of(RECORD_KEY, record)));
        return network;
    }

    /** Reports records for as long as multicast works. The node takes few, so each round has others first. */
    private static void report(Map<String, JmDNS> networks, String service, List<String> own)
            throws InterruptedException {
        int deafRounds = 0;
        List<String> heardBefore = List.of();
        while (deafRounds < MAX_SILENT_ROUNDS) {
            List<String> records = new ArrayList<>();
            List<String> heard = new ArrayList<>();
            networks.forEach((address, network) -> {
                if (records.addAll(records(network, service))) {
                    heard.add(address);
                }
            });
            if (!heard.isEmpty() && !heard.equals(heardBefore)) {
                NODE.println(WORKS_LINE + String.join(", ", heard));
            }
            heardBefore = heard;
            deafRounds = records.isEmpty() ? deafRounds + 1 : 0;
            records.removeAll(own);
            Collections.shuffle(records);
            records.stream().limit(RECORDS_PER_ROUND).forEach(record -> NODE.println(RECORD_LINE + record));
            Thread.sleep(ROUND_MS);
        }
    }

    private static List<String> records(JmDNS network, String service) {
        return Arrays.stream(network.list(service, 1))
                .map(found -> found.getPropertyString(RECORD_KEY))
                .filter(record -> record != null && record.matches("[A-Za-z0-9+/=]+"))
                .toList();
    }

    private static void awaitNode() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // the same as its end
        }
        end("the node has ended");
    }

    /** Ends at once. To close JmDNS takes seconds, and others forget the record by themselves. */
    private static void end(String reason) {
        NODE.println(reason);
        Runtime.getRuntime().halt(1);
    }
}
