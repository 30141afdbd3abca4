package io.quorate.api.module.rules;

import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Comparator;
import java.util.stream.Collectors;

/**
 * A method or field, as an instruction names it.
 *
 * @param owner the binary name of the class
 */
record ClassMember(String owner, String name, String descriptor) implements Comparable<ClassMember> {
    private static final Comparator<ClassMember> ORDER = Comparator.comparing(ClassMember::owner)
            .thenComparing(ClassMember::name)
            .thenComparing(ClassMember::descriptor);

    static ClassMember of(InvokeInstruction call) {
        return new ClassMember(
                nameOf(call.owner().asSymbol()),
                call.name().stringValue(),
                call.type().stringValue());
    }

    static ClassMember of(FieldInstruction access) {
        return new ClassMember(
                nameOf(access.owner().asSymbol()),
                access.name().stringValue(),
                access.type().stringValue());
    }

    /** The binary name of a class, or the descriptor of any other type. */
    static String nameOf(ClassDesc type) {
        String descriptor = type.descriptorString();
        return type.isClassOrInterface()
                ? descriptor.substring(1, descriptor.length() - 1).replace('/', '.')
                : descriptor;
    }

    boolean isConstructor() {
        return name.equals(ConstantDescs.INIT_NAME);
    }

    boolean isMethod() {
        return descriptor.startsWith("(");
    }

    boolean is(String otherName, String otherDescriptor) {
        return name.equals(otherName) && descriptor.equals(otherDescriptor);
    }

    /** The same member of another class. */
    ClassMember in(String type) {
        return new ClassMember(type, name, descriptor);
    }

    /** As the list of the library writes it, such as {@code indexOf(String,int)}. */
    String signature() {
        if (!isMethod()) {
            return name;
        }
        return MethodTypeDesc.ofDescriptor(descriptor).parameterList().stream()
                .map(ClassDesc::displayName)
                .collect(Collectors.joining(",", (isConstructor() ? "new" : name) + "(", ")"));
    }

    @Override
    public int compareTo(ClassMember other) {
        return ORDER.compare(this, other);
    }

    /** As a programmer would write it. */
    @Override
    public String toString() {
        String type = owner.substring(owner.lastIndexOf('.') + 1).replace('$', '.');
        return isConstructor() ? "new " + type + signature().substring("new".length()) : type + "." + signature();
    }
}
