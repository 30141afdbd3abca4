package io.quorate.api.module;

import io.quorate.api.module.rules.Constants;
import io.quorate.api.module.rules.MeteredCode;
import io.quorate.api.module.rules.RefusedJarException;
import io.quorate.api.module.rules.SharedClasses;
import io.quorate.api.module.runtime.Meter;
import io.quorate.api.module.runtime.ObjectTexts;
import io.quorate.chain.Chain;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.work.WorkMeter;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Loads the rewritten classes of a metered jar. See metering.md. Thread-safe. */
final class MeteredLoader extends ModuleLoader implements ObjectTexts.Loader {
    private final MeteredCode code;
    private final Optional<ClassLoader> messages;

    /** @param messages has the classes that Protobuf has generated, if they are to be shared with a test */
    MeteredLoader(MeteredCode code, Optional<ClassLoader> messages) {
        this.code = code;
        this.messages = messages;
    }

    /** All classes are initialized now, so that no call pays for that on one node only. */
    @Override
    List<ChainModule<?, ?, ?, ?>> modules() {
        try {
            return Meter.load(new WorkMeter(Chain.MAX_BLOCK_WORK), this::create);
        } catch (WorkMeter.ExhaustedException | ExceptionInInitializerError e) {
            if (e instanceof WorkMeter.ExhaustedException || e.getCause() instanceof WorkMeter.ExhaustedException) {
                throw new RefusedJarException(
                        "its static fields, constructors and schemas take more work than a block may");
            }
            throw e;
        }
    }

    private List<ChainModule<?, ?, ?, ?>> create() {
        List<Class<?>> classes = new ArrayList<>();
        List<ChainModule<?, ?, ?, ?>> modules = new ArrayList<>();
        try {
            for (String name : code.used()) {
                classes.add(Class.forName(name, true, this));
            }
            for (String name : code.modules()) {
                Constructor<?> constructor =
                        loadClass(name).asSubclass(ChainModule.class).getDeclaredConstructor();
                constructor.setAccessible(true);
                modules.add((ChainModule<?, ?, ?, ?>) constructor.newInstance());
            }
        } catch (NoSuchMethodException | ClassCastException e) {
            throw new RefusedJarException(
                    "a module implements ChainModule, and has a constructor without parameters: " + e.getMessage());
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e.getCause() == null ? e : e.getCause());
        }
        Constants.check(this, classes, modules);
        modules.forEach(ChainModule::prepaidCalls);
        modules.replaceAll(module -> IsolatedModule.of(module, this));
        return modules;
    }

    @Override
    public <T> T metered(WorkMeter meter, Supplier<T> call) {
        return Meter.run(meter, call);
    }

    @Override
    <T> T call(Supplier<T> call) {
        return call.get();
    }

    /** No handler of a metered jar can catch a fault. */
    @Override
    public void rethrowFault() {}

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith(Meter.class.getPackageName() + ".")) {
            return Class.forName(name, false, Meter.class.getClassLoader());
        }
        if (SharedClasses.isReserved(name)) {
            return SharedClasses.load(name);
        }
        if (messages.isPresent() && code.isGenerated(name)) {
            return messages.get().loadClass(name);
        }
        byte[] file = code.classFile(name).orElseThrow(() -> new ClassNotFoundException(name));
        return defineClass(name, file, 0, file.length);
    }
}
