package io.quorate.api.module.rules;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the classes and methods of a jar that its modules can run. A virtual call reaches the method of that name and type in every class
 * that is used, and a library reaches the methods that override its own.
 */
final class Reach {
    private final JarClasses classes;
    private final Set<String> used = new TreeSet<>();
    private final Set<ClassMember> methods = new TreeSet<>();
    private final Set<ClassMember> virtualCalls = new TreeSet<>();
    private final Deque<ClassMember> pending = new ArrayDeque<>();

    Reach(JarClasses classes, Iterable<String> modules) {
        this.classes = classes;
        for (String module : modules) {
            use(module);
            add(new ClassMember(module, ConstantDescs.INIT_NAME, "()V"));
        }
        while (!pending.isEmpty()) {
            ClassMember method = pending.remove();
            classes.method(method).flatMap(MethodModel::code).ifPresent(code -> code.forEach(this::follow));
        }
    }

    /** The module's own classes that may be initialized. */
    Set<String> classes() {
        return Collections.unmodifiableSet(used);
    }

    Set<ClassMember> methods() {
        return Collections.unmodifiableSet(methods);
    }

    static ClassMember member(ClassModel type, MethodModel method) {
        return new ClassMember(
                JarClasses.nameOf(type.thisClass()),
                method.methodName().stringValue(),
                method.methodType().stringValue());
    }

    private void follow(CodeElement element) {
        switch (element) {
            case InvokeInstruction call -> {
                ClassMember member = ClassMember.of(call);
                use(member.owner());
                classes.declared(member).ifPresent(this::add);
                boolean isVirtual = call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE;
                if (isVirtual && used.contains(member.owner()) && virtualCalls.add(member.in(""))) {
                    used.forEach(type -> add(member.in(type)));
                }
            }
            case InvokeDynamicInstruction call -> {
                use(ClassMember.nameOf(call.typeSymbol().returnType()));
                MethodReferences.target(call)
                        .ifPresent(target -> add(new ClassMember(
                                ClassMember.nameOf(target.owner()), target.methodName(), target.lookupDescriptor())));
            }
            case FieldInstruction access -> use(ClassMember.of(access).owner());
            case NewObjectInstruction creation -> use(JarClasses.nameOf(creation.className()));
            case ConstantInstruction constant
            when constant.constantValue() instanceof ClassDesc type -> use(ClassMember.nameOf(type));
            default -> {}
        }
    }

    private void use(String name) {
        if (name.startsWith("[") || classes.own(name).isEmpty() || !used.add(name)) {
            return;
        }
        classes.hierarchy(name).forEach(this::use);
        Set<String> ofLibraries = new TreeSet<>();
        classes.hierarchy(name).stream()
                .flatMap(type -> JarClasses.library(type).stream())
                .flatMap(type -> Stream.of(type.getMethods()))
                .map(Method::getName)
                .forEach(ofLibraries::add);
        // An inherited method may implement an interface that only this class has.
        for (String type : classes.hierarchy(name)) {
            classes.own(type)
                    .ifPresent(model -> model.methods().forEach(method -> {
                        ClassMember member = member(model, method);
                        boolean isCalledByJava = method.flags().has(AccessFlag.STATIC)
                                ? member.name().equals(ConstantDescs.CLASS_INIT_NAME)
                                        || (member.name().equals("values")
                                                && model.flags().has(AccessFlag.ENUM))
                                : ofLibraries.contains(member.name()) || member.is("finalize", "()V");
                        if (isCalledByJava || virtualCalls.contains(member.in(""))) {
                            add(member);
                        }
                    }));
        }
    }

    private void add(ClassMember method) {
        if (classes.method(method).isPresent() && methods.add(method)) {
            pending.add(method);
        }
    }
}
