package io.quorate.protocol.replica;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Four connected replicas that a script controls, and whose actions are written down as text. They lead in the order of their names, and
 * each message takes 10 ms. The commands are:
 *
 * <pre>
 *   run MILLISECONDS        lets time pass
 *   submit NODE             a client gives the node a transaction
 *   hang NODE               the node does nothing any more, and its connections stay open
 *   restart NODE            the node is killed, and starts again from its disk
 *   propose NODE to NODE..  the script signs a new block of view 1 with the first node's key, and sends it to the others
 * </pre>
 */
final class ScriptedCluster {
    private static final List<String> NAMES = List.of("alice", "bob", "charlie", "dave");
    private static final long DELAY_MILLIS = 10;

    /** The nodes greet each other for this long before the script begins. */
    private static final long PRELUDE_MILLIS = 100;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final List<Node> nodes =
            IntStream.range(0, NAMES.size()).mapToObj(Node::new).toList();
    private final TreeMap<Long, Queue<Runnable>> events = new TreeMap<>();
    private final Map<BlockId, String> blockNames = new TreeMap<>();

    /** What each node has done in each millisecond of the current command. */
    private final Map<Long, Map<Node, List<String>>> actions = new TreeMap<>();

    private long now = -PRELUDE_MILLIS;
    private int transactions;

    ScriptedCluster() {
        nodes.forEach(node -> node.solo.start());
        nodes.forEach(node -> node.connect(nodes));
        run(PRELUDE_MILLIS);
    }

    /** Executes a command, and returns the lines that describe what the nodes have done. */
    List<String> execute(String command) {
        actions.clear();
        List<String> words = List.of(command.split(" "));
        switch (words.get(0)) {
            case "run" -> run(Long.parseLong(words.get(1)));
            case "submit" -> node(words.get(1)).submit();
            case "hang" -> node(words.get(1)).hangs = true;
            case "restart" -> node(words.get(1)).restart();
            case "propose" -> node(words.get(1)).forgeProposal(words.subList(3, words.size()));
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
        List<String> lines = new ArrayList<>();
        actions.forEach((time, ofNodes) -> lines.addAll(describe(time, ofNodes)));
        return lines;
    }

    private Node node(String name) {
        return nodes.get(NAMES.indexOf(name));
    }

    private void run(long millis) {
        long end = now + millis;
        while (!events.isEmpty() && events.firstKey() <= end) {
            Map.Entry<Long, Queue<Runnable>> first = events.pollFirstEntry();
            now = first.getKey();
            first.getValue().forEach(Runnable::run);
        }
        now = end;
    }

    /** Nodes that have done the same share their lines. */
    private List<String> describe(long time, Map<Node, List<String>> ofNodes) {
        Map<List<String>, List<String>> actors = new LinkedHashMap<>();
        nodes.stream()
                .filter(ofNodes::containsKey)
                .forEach(node -> actors.computeIfAbsent(ofNodes.get(node), first -> new ArrayList<>())
                        .add(node.name));
        List<String> lines = new ArrayList<>();
        actors.forEach((done, names) -> {
            String who = names.size() == NAMES.size() ? "everybody" : String.join(", ", names);
            for (String action : done) {
                lines.add("%8s  %-21s %s".formatted(lines.isEmpty() ? time + " ms" : "", who, action));
                who = "";
            }
        });
        return lines;
    }

    private String name(BlockId block) {
        return blockNames.computeIfAbsent(block, first -> Character.toString('A' + blockNames.size()));
    }

    private String name(ValidatorIndex validator) {
        return at(Solo.peer(validator.number())).name;
    }

    private Node at(PeerId peer) {
        return nodes.stream()
                .filter(node -> Solo.peer(node.index).equals(peer))
                .findFirst()
                .orElseThrow();
    }

    private String text(String kind, VoteSubject subject) {
        return kind + "(" + subject.view() + (subject.kind() == VoteKind.NULLIFY ? "" : ", " + name(subject.block()))
                + ")";
    }

    private String text(VoteSubject vote) {
        return text(vote.kind().verb(), vote);
    }

    private String text(Certificate certificate) {
        return text(certificate.kind().noun(), certificate.subject());
    }

    private String text(Message message, Node sender) {
        if (message instanceof Message.ProposalMessage proposal) {
            VoteSubject subject = proposal.proposal().vote().subject();
            return "block " + name(subject.block()) + " on view " + subject.parentView() + " with " + text(subject);
        } else if (message instanceof Message.VoteMessage cast) {
            Vote vote = cast.vote();
            return (vote.validator().number() == sender.index ? "" : name(vote.validator()) + "'s ")
                    + text(vote.subject());
        } else if (message instanceof Message.CertificateMessage certified) {
            return text(certified.certificate());
        } else if (message instanceof Message.TransactionsMessage batch) {
            return batch.round()
                    .map(round -> "a reminder of view " + round.view())
                    .orElse("the transaction");
        } else if (message instanceof Message.VoteRequest request) {
            return "a request for the votes of view " + request.round().view();
        } else if (message instanceof Message.BlockRequest request) {
            return "a request for block " + name(request.block());
        } else if (message instanceof Message.BlockResponse response) {
            return "block " + name(response.block().id());
        } else if (message instanceof Message.HistoryResponse response) {
            int count = response.answer().votes().size();
            return "an answer with " + count + (count == 1 ? " vote" : " votes");
        }
        return Map.of(
                        MessageKind.STATUS,
                        "its status",
                        MessageKind.EVIDENCE,
                        "the evidence",
                        MessageKind.HISTORY_REQUEST,
                        "a request for its own earlier votes")
                .getOrDefault(message.kind(), message.kind().toString());
    }

    private final class Node implements Solo.Listener {
        private final String name;
        private final int index;
        private final Solo solo;
        private boolean hangs;

        /** Timers and messages end with the process that they were meant for. */
        private int process;

        Node(int position) {
            name = NAMES.get(position);
            index = chain.leader(position + 1L);
            solo = new Solo(chain, index);
            solo.othersAnswer = false;
            solo.connectsAtStart = false;
            solo.listener = this;
        }

        private List<Node> others() {
            return nodes.stream().filter(other -> !other.equals(this)).toList();
        }

        private void note(String action) {
            actions.computeIfAbsent(now, first -> new LinkedHashMap<>())
                    .computeIfAbsent(this, first -> new ArrayList<>())
                    .add(action);
        }

        private void after(long millis, Runnable event) {
            int meant = process;
            events.computeIfAbsent(now + millis, first -> new ArrayDeque<>()).add(() -> {
                if (meant == process) {
                    atOnce(event);
                }
            });
        }

        private void atOnce(Runnable event) {
            if (!hangs) {
                solo.clock = new BlockTime(1_000 + PRELUDE_MILLIS + now);
                event.run();
            }
        }

        void connect(List<Node> peers) {
            atOnce(() -> solo.step(peers.stream()
                    .filter(peer -> !peer.equals(this))
                    .map(peer -> new Input.Connected(
                            Solo.peer(peer.index),
                            Optional.of(TestChain.signer(peer.index).publicKey())))
                    .toArray(Input[]::new)));
        }

        void submit() {
            Transaction transaction = chain.transaction(TestChain.signer(100), transactions++, new byte[8]);
            atOnce(() -> solo.step(new Input.Submitted(List.of(Verified.trusted(transaction)))));
        }

        void restart() {
            process++;
            atOnce(solo::restart);
            connect(nodes);
            for (Node other : others()) {
                other.atOnce(() -> other.solo.step(new Input.Disconnected(Solo.peer(index))));
                other.connect(List.of(this));
            }
        }

        void forgeProposal(List<String> receivers) {
            Block block = chain.block(chain.root, 1, 1_000L + blockNames.size());
            BlockProposal proposal = new BlockProposal(block, chain.vote(index, Solo.notarizes(1, 0, block)));
            send(
                    receivers.stream().map(ScriptedCluster.this::node).toList(),
                    new Message.ProposalMessage(proposal, Optional.empty()));
        }

        @Override
        public void sent(Solo.Sent sent) {
            send(sent.to().map(peer -> List.of(at(peer))).orElseGet(this::others), sent.message());
        }

        private void send(List<Node> receivers, Message message) {
            String sends = "sends " + text(message, this) + " to ";
            for (Node receiver : receivers) {
                receiver.after(DELAY_MILLIS, () -> receiver.solo.from(index, message));
                noteReceiver(sends, receiver);
            }
        }

        /** Copies of a message that leave one after another share a line. */
        private void noteReceiver(String sends, Node receiver) {
            List<String> done = actions.getOrDefault(now, Map.of()).getOrDefault(this, List.of());
            String last = done.isEmpty() ? "" : done.get(done.size() - 1);
            if (!last.startsWith(sends)
                    || last.endsWith(" all")
                    || last.substring(sends.length()).contains(receiver.name)) {
                note(sends + receiver.name);
            } else {
                done.set(
                        done.size() - 1,
                        last.substring(sends.length()).contains(" and ")
                                ? sends + "all"
                                : last + " and " + receiver.name);
            }
        }

        @Override
        public void armed(Timer timer, Duration delay) {
            after(delay.toMillis(), () -> solo.step(new Input.Fired(timer)));
        }

        @Override
        public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
            note("enters view " + round.view() + ", which " + name(leader) + " leads");
        }

        @Override
        public void certified(Certificate certificate) {
            note("holds " + text(certificate));
        }

        @Override
        public void finalized(
                Round round,
                Block block,
                List<TransactionResult> results,
                List<Application.Event> all,
                Optional<Certificate> certificate) {
            note("commits block " + name(block.id()));
        }

        @Override
        public void evidenceFound(Evidence evidence) {
            note("has evidence against " + name(evidence.accused().get(0)));
        }
    }
}
