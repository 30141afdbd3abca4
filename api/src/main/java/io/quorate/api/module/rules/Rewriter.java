package io.quorate.api.module.rules;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import io.quorate.api.module.runtime.BrokenRuleError;
import io.quorate.api.module.runtime.ObjectTexts;
import io.quorate.api.module.runtime.RecordValues;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;

/** Rewrites the classes of one checked jar (metering.md, The count). Not thread-safe. */
final class Rewriter {
    private static final ClassDesc RECORD = Library.describe(Record.class);

    private final JarClasses classes;
    private final CallRules calls;
    private final Set<ClassMember> reached;
    private final ClassFile files;

    Rewriter(JarClasses classes, CallRules calls, Set<ClassMember> reached) {
        this.classes = classes;
        this.calls = calls;
        this.reached = reached;
        this.files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(classes.resolver()));
    }

    /** Whether a method is the {@code equals}, {@code hashCode} or {@code toString} that the compiler gives a record. */
    static boolean isOfRecord(MethodModel method) {
        return method.code().stream()
                .flatMap(CodeModel::elementStream)
                .anyMatch(element -> element instanceof InvokeDynamicInstruction call
                        && call.bootstrapMethod().owner().displayName().equals("ObjectMethods"));
    }

    /**
     * Returns the class file to load.
     *
     * @throws IllegalArgumentException if a method becomes too long
     */
    byte[] rewrite(ClassModel model) {
        return files.transformClass(model, (type, element) -> {
            if (!(element instanceof MethodModel method)) {
                type.with(element);
                return;
            }
            type.transformMethod(method, (builder, part) -> {
                if (part instanceof CodeModel code) {
                    builder.withCode(body -> write(body, Reach.member(model, method), method, code));
                } else {
                    builder.with(part);
                }
            });
        });
    }

    private void write(CodeBuilder body, ClassMember member, MethodModel method, CodeModel code) {
        if (!reached.contains(member)) {
            ClassDesc error = Library.describe(BrokenRuleError.class);
            body.new_(error)
                    .dup()
                    .ldc(member + " was not checked")
                    .invokespecial(error, ConstantDescs.INIT_NAME, MethodTypeDesc.of(CD_void, CD_String))
                    .athrow();
        } else if (isOfRecord(method) && member.name().equals("hashCode")) {
            body.aload(0)
                    .invokestatic(Library.describe(RecordValues.class), "hashCode", MethodTypeDesc.of(CD_int, RECORD))
                    .ireturn();
        } else if (isOfRecord(method) && member.name().equals("toString")) {
            body.aload(0)
                    .invokestatic(Library.describe(ObjectTexts.class), "ofRecord", MethodTypeDesc.of(CD_String, RECORD))
                    .areturn();
        } else if (calls.isUnmetered(member)) {
            code.forEach(body::with);
        } else {
            new MeteredMethod(classes, calls, member, code, body).write();
        }
    }
}
