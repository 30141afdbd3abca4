package io.quorate.api.module.rules;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns each method reference of a class, such as {@code BigInteger::multiply}, into a lambda. Its call is then an instruction like any
 * other, which is checked and priced. One instance expands one class.
 */
final class MethodReferences implements CodeTransform {
    /** The beginning of the names of lambdas. */
    static final String LAMBDA = "lambda$";

    /** The position of a lambda's code among the arguments of its bootstrap method. */
    private static final int TARGET = 1;

    // Rewriting computes the frames anew.
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private record Lambda(DirectMethodHandleDesc self, DirectMethodHandleDesc target, int line) {}

    private final ClassModel model;
    private final List<Lambda> added = new ArrayList<>();
    private int line;

    private MethodReferences(ClassModel model) {
        this.model = model;
    }

    static ClassModel expand(ClassModel model) {
        MethodReferences references = new MethodReferences(model);
        return FILES.parse(FILES.transformClass(
                model,
                ClassTransform.transformingMethodBodies(references)
                        .andThen(ClassTransform.endHandler(references::addLambdas))));
    }

    /** The method that a lambda runs; empty for any other dynamic call. */
    static Optional<DirectMethodHandleDesc> target(InvokeDynamicInstruction call) {
        return call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                ? Optional.of((DirectMethodHandleDesc) call.bootstrapArgs().get(TARGET))
                : Optional.empty();
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof LineNumber number) {
            line = number.line();
        }
        if (element instanceof InvokeDynamicInstruction call
                && target(call).filter(this::isReference).isPresent()) {
            List<ConstantDesc> arguments = new ArrayList<>(call.bootstrapArgs());
            arguments.set(TARGET, lambda(call, target(call).orElseThrow()));
            code.invokedynamic(DynamicCallSiteDesc.of(
                    call.bootstrapMethod(),
                    call.name().stringValue(),
                    call.typeSymbol(),
                    arguments.toArray(ConstantDesc[]::new)));
        } else {
            code.with(element);
        }
    }

    private boolean isReference(DirectMethodHandleDesc target) {
        return !target.owner().equals(model.thisClass().asSymbol())
                || !target.methodName().startsWith(LAMBDA);
    }

    private DirectMethodHandleDesc lambda(InvokeDynamicInstruction call, DirectMethodHandleDesc target) {
        MethodTypeDesc type = target.invocationType();
        // A static method must take exactly the types that are captured.
        for (int at = 0; at < call.typeSymbol().parameterCount(); at++) {
            type = type.changeParameterType(at, call.typeSymbol().parameterType(at));
        }
        DirectMethodHandleDesc self = MethodHandleDesc.ofMethod(
                model.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC,
                model.thisClass().asSymbol(),
                LAMBDA + "reference$$" + added.size(),
                type);
        added.add(new Lambda(self, target, line));
        return self;
    }

    private void addLambdas(ClassBuilder type) {
        for (Lambda lambda : added) {
            type.withMethodBody(
                    lambda.self().methodName(),
                    lambda.self().invocationType(),
                    ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                    code -> forward(code, lambda));
        }
    }

    private static void forward(CodeBuilder code, Lambda lambda) {
        DirectMethodHandleDesc target = lambda.target();
        code.lineNumber(lambda.line());
        if (target.kind() == Kind.CONSTRUCTOR) {
            code.new_(target.owner()).dup();
        }
        List<ClassDesc> parameters = lambda.self().invocationType().parameterList();
        for (int at = 0; at < parameters.size(); at++) {
            code.loadLocal(TypeKind.from(parameters.get(at)), code.parameterSlot(at));
        }
        Opcode opcode = switch (target.kind()) {
            case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
            case VIRTUAL -> Opcode.INVOKEVIRTUAL;
            case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
            default -> Opcode.INVOKESPECIAL;
        };
        code.invoke(
                opcode,
                target.owner(),
                target.methodName(),
                MethodTypeDesc.ofDescriptor(target.lookupDescriptor()),
                target.isOwnerInterface());
        code.return_(TypeKind.from(lambda.self().invocationType().returnType()));
    }
}
