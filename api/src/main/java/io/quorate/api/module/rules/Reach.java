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
    private final Set<Member> methods = new TreeSet<>();
    private final Set<Member> virtualCalls = new TreeSet<>();
    private final Deque<Member> pending = new ArrayDeque<>();

    Reach(JarClasses classes, Iterable<String> modules) {
        this.classes = classes;
        for (String module : modules) {
            use(module);
            add(new Member(module, ConstantDescs.INIT_NAME, "()V"));
        }
        while (!pending.isEmpty()) {
            Member method = pending.remove();
            classes.method(method).flatMap(MethodModel::code).ifPresent(code -> code.forEach(this::follow));
        }
    }

    /** The module's own classes that may be initialized. */
    Set<String> classes() {
        return Collections.unmodifiableSet(used);
    }

    Set<Member> methods() {
        return Collections.unmodifiableSet(methods);
    }

    static Member member(ClassModel type, MethodModel method) {
        return new Member(
                JarClasses.nameOf(type.thisClass()),
                method.methodName().stringValue(),
                method.methodType().stringValue());
    }

    private void follow(CodeElement element) {
        switch (element) {
            case InvokeInstruction call -> {
                Member member = Member.of(call);
                use(member.owner());
                classes.declared(member).ifPresent(this::add);
                boolean isVirtual = call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE;
                if (isVirtual && used.contains(member.owner()) && virtualCalls.add(member.in(""))) {
                    used.forEach(type -> add(member.in(type)));
                }
            }
            case InvokeDynamicInstruction call -> {
                use(Member.nameOf(call.typeSymbol().returnType()));
                MethodReferences.target(call)
                        .ifPresent(target -> add(new Member(
                                Member.nameOf(target.owner()), target.methodName(), target.lookupDescriptor())));
            }
            case FieldInstruction access -> use(Member.of(access).owner());
            case NewObjectInstruction creation -> use(JarClasses.nameOf(creation.className()));
            case ConstantInstruction constant
            when constant.constantValue() instanceof ClassDesc type -> use(Member.nameOf(type));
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
                        Member member = member(model, method);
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

    private void add(Member method) {
        if (classes.method(method).isPresent() && methods.add(method)) {
            pending.add(method);
        }
    }
}
