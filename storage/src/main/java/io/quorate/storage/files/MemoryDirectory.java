package io.quorate.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * A directory in memory that can lose power, for the simulator and for tests. A killed process needs no call here,
 * since the operating system keeps all that was written. Not thread-safe.
 */
public final class MemoryDirectory implements FileDirectory {
    /** Performs each operation that writes or syncs. It injects a fault by throwing before or after the operation. */
    public interface Device {
        void perform(Runnable operation) throws IOException;
    }

    private final Device device;
    private final Map<String, MemoryFile> names = new TreeMap<>();
    /** The names at the last sync, and after each change since then. */
    private final List<Map<String, MemoryFile>> versions = new ArrayList<>();

    private int mapped;

    public MemoryDirectory(Device device) {
        this.device = device;
        syncNames();
    }

    /**
     * Keeps a random subset of the unsynced sectors, and the unsynced changes of names up to a random one.
     *
     * @param random returns a number from 0 to below its argument
     */
    public void losePower(IntUnaryOperator random) {
        names.clear();
        versions.get(random.applyAsInt(versions.size()))
                .forEach((name, file) -> names.put(name, file.afterPowerLoss(() -> random.applyAsInt(2) == 0)));
        syncNames();
    }

    /** A read-only view of the synced names with their synced content. It is valid until the next write. */
    public FileDirectory durable() {
        MemoryDirectory view = new MemoryDirectory(operation -> {
            throw new IOException("the directory is read-only");
        });
        versions.getFirst().forEach((name, file) -> view.names.put(name, file.afterPowerLoss(() -> false)));
        return view;
    }

    /** The content of a file. The caller may modify the array to damage the file. */
    public byte[] bytes(String name) {
        return file(name).bytes();
    }

    /** Puts a durable file into the directory, without using the device. */
    public void replace(String name, byte[] bytes) {
        names.put(name, new MemoryFile(bytes));
        syncNames();
    }

    /** The number of open mappings. */
    public int mapped() {
        return mapped;
    }

    @Override
    public boolean exists(String name) {
        return names.containsKey(name);
    }

    @Override
    public List<String> list() {
        return List.copyOf(names.keySet());
    }

    /** An access after the unmapping throws. */
    @Override
    public Mapping map(String name) {
        ByteBuffer bytes = ByteBuffer.wrap(bytes(name));
        mapped++;
        return new Mapping(bytes, () -> {
            bytes.limit(0);
            mapped--;
        });
    }

    @Override
    public Handle open(String name) {
        return new OpenFile(file(name), device);
    }

    @Override
    public Handle create(String name) throws IOException {
        changeNames(() -> names.put(name, new MemoryFile(new byte[0])));
        return open(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        changeNames(() -> {
            names.put(to, file(from));
            names.remove(from);
        });
    }

    @Override
    public void delete(String name) throws IOException {
        changeNames(() -> names.remove(name));
    }

    @Override
    public void sync() throws IOException {
        device.perform(this::syncNames);
    }

    @Override
    public String describe(String name) {
        return "/disk/" + name;
    }

    private MemoryFile file(String name) {
        MemoryFile file = names.get(name);
        if (file == null) {
            throw new IllegalStateException("there is no file " + name);
        }
        return file;
    }

    private void changeNames(Runnable change) throws IOException {
        device.perform(() -> {
            change.run();
            versions.add(new TreeMap<>(names));
        });
    }

    private void syncNames() {
        versions.clear();
        versions.add(new TreeMap<>(names));
    }

    private record OpenFile(MemoryFile file, Device device) implements Handle {
        @Override
        public long size() {
            return file.bytes().length;
        }

        @Override
        public void read(ByteBuffer into, long offset) {
            into.put(file.bytes(), (int) offset, (int) Math.min(into.remaining(), size() - offset));
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            device.perform(() -> file.write(from, (int) offset));
        }

        @Override
        public void force() throws IOException {
            device.perform(file::force);
        }

        @Override
        public void close() {}
    }
}
