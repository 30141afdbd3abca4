package io.quorate.api.module.rules;

import static io.quorate.api.module.rules.MeteredMethod.METER;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_double;
import static java.lang.constant.ConstantDescs.CD_float;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import io.quorate.api.module.runtime.Charge;
import io.quorate.api.module.runtime.Meter;
import io.quorate.api.module.runtime.ObjectTexts;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/** Writes the calls of one method to libraries, with the charges that depend on their operands, and with the stand-ins. */
final class LibraryCalls {
    private static final ClassDesc CHARGE = Library.describe(Charge.class);
    private static final ClassDesc OBJECTS = CD_Object.arrayType();

    /** A value that was moved from the stack into a local variable. */
    record Operand(ClassDesc type, int slot) {}

    private final CodeBuilder body;

    // Slots of local variables. Those after the last are free for operands.
    private final int meter;
    private final int operandArray;

    LibraryCalls(CodeBuilder body, int meter, int firstFree) {
        this.body = body;
        this.meter = meter;
        this.operandArray = firstFree;
    }

    void call(InvokeInstruction call, LibraryRule.Priced rule) {
        List<ClassDesc> types = new ArrayList<>(call.typeSymbol().parameterList());
        if (rule.charges().isEmpty()
                && rule.standIn().isEmpty()
                && types.stream().noneMatch(LibraryCalls::isFloating)) {
            body.with(call);
            return;
        }
        // An object that is not constructed yet stays on the stack.
        boolean hasReceiver =
                call.opcode() != Opcode.INVOKESTATIC && !call.name().equalsString(ConstantDescs.INIT_NAME);
        if (hasReceiver) {
            types.addFirst(call.owner().asSymbol());
        }
        List<Operand> operands = spill(types);
        if (!rule.charges().isEmpty()) {
            array(operands, hasReceiver ? 0 : 1);
            body.astore(operandArray);
        }
        for (Charge charge : rule.charges()) {
            if (!charge.isAfter()) {
                body.getstatic(CHARGE, charge.name(), CHARGE).aload(meter).aload(operandArray);
                body.invokevirtual(CHARGE, "before", MethodTypeDesc.of(CD_void, METER, OBJECTS));
            }
        }
        if (rule.standIn().isPresent()) {
            standIn(rule.standIn().get(), operands);
        } else {
            operands.forEach(this::load);
            body.with(call);
        }
        ClassDesc result = call.typeSymbol().returnType();
        if (result.isPrimitive()) {
            return;
        }
        for (Charge charge : rule.charges()) {
            if (charge.isAfter()) {
                body.getstatic(CHARGE, charge.name(), CHARGE)
                        .swap()
                        .aload(meter)
                        .aload(operandArray);
                body.invokevirtual(CHARGE, "after", MethodTypeDesc.of(CD_Object, CD_Object, METER, OBJECTS));
            }
        }
        body.checkcast(result);
    }

    /** Writes the operator + for strings. Older compilers leave it to this call to turn objects into text. */
    void join(InvokeDynamicInstruction call) {
        List<ClassDesc> types = new ArrayList<>();
        for (Operand operand : spill(call.typeSymbol().parameterList())) {
            load(operand);
            if (!operand.type().isPrimitive() && !operand.type().equals(CD_String)) {
                body.invokestatic(
                        Library.describe(ObjectTexts.class), "valueOf", MethodTypeDesc.of(CD_String, CD_Object));
            }
            types.add(operand.type().isPrimitive() ? operand.type() : CD_String);
        }
        body.invokedynamic(DynamicCallSiteDesc.of(
                call.bootstrapMethod(),
                call.name().stringValue(),
                MethodTypeDesc.of(CD_String, types),
                call.bootstrapArgs().toArray(ConstantDesc[]::new)));
        body.dup()
                .invokevirtual(CD_String, "length", MethodTypeDesc.of(CD_int))
                .aload(meter)
                .swap()
                .i2l()
                .loadConstant((long) Meter.BYTE)
                .invokevirtual(METER, "charge", MethodTypeDesc.of(CD_void, CD_long, CD_long));
    }

    /** Moves values of these types from the top of the stack into local variables. */
    List<Operand> spill(List<ClassDesc> types) {
        List<Operand> operands = new ArrayList<>();
        int slot = operandArray + 1;
        for (ClassDesc type : types) {
            operands.add(new Operand(type, slot));
            slot += TypeKind.from(type).slotSize();
        }
        for (Operand operand : operands.reversed()) {
            canonicalize(operand.type());
            body.storeLocal(TypeKind.from(operand.type()), operand.slot());
        }
        return operands;
    }

    /** Gives a NaN on top of the stack its one form. */
    void canonicalize(ClassDesc type) {
        if (isFloating(type)) {
            body.invokestatic(CHARGE, "canonical", MethodTypeDesc.of(type, type));
        }
    }

    private void standIn(Method method, List<Operand> operands) {
        List<ClassDesc> parameters = Library.parameters(method);
        if (method.isVarArgs() && !operands.stream().map(Operand::type).toList().equals(parameters)) {
            array(operands, 0);
        } else {
            operands.forEach(this::load);
        }
        body.invokestatic(
                Library.describe(method.getDeclaringClass()),
                method.getName(),
                MethodTypeDesc.of(Library.describe(method.getReturnType()), parameters));
    }

    /** Makes an array of the objects and ints among the operands. No price depends on another primitive. */
    private void array(List<Operand> operands, int from) {
        body.loadConstant(from + operands.size()).anewarray(CD_Object);
        for (int at = 0; at < operands.size(); at++) {
            ClassDesc type = operands.get(at).type();
            if (type.equals(CD_int) || !type.isPrimitive()) {
                body.dup().loadConstant(from + at);
                load(operands.get(at));
                if (type.isPrimitive()) {
                    body.invokestatic(
                            ConstantDescs.CD_Integer, "valueOf", MethodTypeDesc.of(ConstantDescs.CD_Integer, CD_int));
                }
                body.aastore();
            }
        }
    }

    private void load(Operand operand) {
        body.loadLocal(TypeKind.from(operand.type()), operand.slot());
    }

    private static boolean isFloating(ClassDesc type) {
        return type.equals(CD_double) || type.equals(CD_float);
    }
}
