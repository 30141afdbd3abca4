package io.quorate.node.recorder;

import io.quorate.node.runtime.core.ReplicaSteps;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A replica whose steps a {@link FlightRecorder} records. It behaves exactly as one that is not recorded. */
public final class RecordedReplica implements ReplicaSteps {
    private final FlightRecorder recorder;
    private final ReplicaPorts ports;
    private final ReplicaImage images;
    private final Replica replica;
    private final List<Input> received = new ArrayList<>();
    private final List<Timer> fired = new ArrayList<>();

    /** Creates a replica and begins the first segment. */
    public RecordedReplica(
            FlightRecorder recorder, ReplicaConfig config, ReplicaPorts replicaPorts, Verifier verifier) {
        this.recorder = recorder;
        this.ports = recorder.wrap(replicaPorts);
        this.images = new ReplicaImage(ports, verifier, key -> {
            throw new IllegalStateException("a node reads no image");
        });
        this.replica = new Replica(config, ports, verifier);
        recorder.begin(BlockTime.EPOCH, SegmentHead.of(ports, false), () -> images.write(replica));
    }

    @Override
    public void start(BlockTime time) {
        record(time, () -> replica.start(time));
    }

    @Override
    public void step(BlockTime time, Consumer<Consumer<Input>> inputs) {

        record(
                time,
                () -> replica.step(
                        time,
                        current -> inputs.accept(input -> {
                            if (input instanceof Input.Fired timer) {
                                fired.add(timer.timer());
                            } else {
                                received.add(input);
                            }
                            current.accept(input);
                        })));
        if (recorder.wantsNewSegment(time)) {
            recorder.begin(time, SegmentHead.of(ports, true), () -> images.write(replica));
        }
    }

    private void record(BlockTime time, Runnable step) {
        try {
            step.run();
        } catch (Throwable e) {
            recorder.failed(time, received, fired, e);
            throw e;
        }
        recorder.reached(time, received, fired, replica);
        received.clear();
        fired.clear();
    }

    @Override
    public ReplicaSnapshot snapshot() {
        return replica.snapshot();
    }

    @Override
    public EpochSets epochSets() {
        return replica.epochSets();
    }
}
