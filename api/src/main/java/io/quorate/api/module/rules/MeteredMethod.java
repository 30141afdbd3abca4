package io.quorate.api.module.rules;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_Throwable;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import io.quorate.api.module.runtime.Meter;
import io.quorate.api.module.runtime.Sameness;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the code of one method again, so that it charges for itself. The method fetches its {@link Meter} once. Each basic block then
 * charges its fixed prices at its beginning, and each handler is entered through a guard that no handler covers.
 */
final class MeteredMethod {
    static final ClassDesc METER = Library.describe(Meter.class);

    private static final ClassDesc IDENTITY = Library.describe(Sameness.class);

    private static final int METHOD = 10;
    private static final int BLOCK = 2;
    private static final int HEADER_BYTES = 16;
    private static final int FLOATING_REMAINDER = 400;

    /** The frames that a lambda counts for. The JDK's frames that call it are not seen. */
    private static final int LAMBDA_FRAMES = 4;

    private static final int SLOTS_PER_FRAME = 32;

    private record Guard(Label guard, Label handler) {}

    private final JarClasses classes;
    private final CallRules calls;
    private final CodeAttribute code;
    private final CodeBuilder body;
    private final LibraryCalls library;
    private final int frames;

    // Slots of local variables.
    private final int meter;
    private final int depth;

    MeteredMethod(JarClasses classes, CallRules calls, ClassMember method, CodeModel code, CodeBuilder body) {
        this.classes = classes;
        this.calls = calls;
        this.code = (CodeAttribute) code;
        this.body = body;
        this.meter = this.code.maxLocals();
        this.depth = meter + 1;
        this.library = new LibraryCalls(body, meter, depth + 1);
        this.frames = (method.name().startsWith(MethodReferences.LAMBDA) ? LAMBDA_FRAMES : 1)
                + (this.code.maxLocals() + this.code.maxStack()) / SLOTS_PER_FRAME;
    }

    void write() {
        List<List<CodeElement>> blocks = blocks();
        code.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(body::with);
        body.invokestatic(METER, "current", MethodTypeDesc.of(METER))
                .dup()
                .astore(meter)
                .loadConstant(frames)
                .invokevirtual(METER, "enter", MethodTypeDesc.of(CD_int, CD_int))
                .istore(depth);
        charge(METHOD);

        List<Guard> guards = new ArrayList<>();
        for (ExceptionCatch handler : code.exceptionHandlers()) {
            guards.add(new Guard(body.newLabel(), handler.handler()));
            body.exceptionCatch(
                    handler.tryStart(), handler.tryEnd(), guards.getLast().guard(), handler.catchType());
        }
        for (List<CodeElement> block : blocks) {
            long units = block.stream().mapToLong(this::price).sum();
            for (CodeElement element : block) {
                if (element instanceof Instruction instruction) {
                    if (units > 0) {
                        charge(BLOCK + units);
                        units = 0;
                    }
                    write(instruction);
                } else {
                    body.with(element);
                }
            }
        }
        for (Guard guard : guards) {
            body.labelBinding(guard.guard())
                    .dup()
                    .aload(meter)
                    .swap()
                    .iload(depth)
                    .loadConstant(frames)
                    .invokevirtual(METER, "caught", MethodTypeDesc.of(CD_void, CD_Throwable, CD_int, CD_int))
                    .goto_(guard.handler());
        }
    }

    /** The instructions with their labels and lines. A block begins at the target of a jump or a handler, and after a jump. */
    private List<List<CodeElement>> blocks() {
        Set<Integer> targets = new TreeSet<>();
        code.elementStream()
                .flatMap(MeteredMethod::targets)
                .map(code::labelToBci)
                .forEach(targets::add);
        List<List<CodeElement>> blocks = new ArrayList<>(List.of(new ArrayList<>()));
        for (CodeElement element : code) {
            if (element instanceof LabelTarget label && targets.contains(code.labelToBci(label.label()))) {
                blocks.add(new ArrayList<>());
            }
            if (element instanceof Instruction || element instanceof LabelTarget || element instanceof LineNumber) {
                blocks.getLast().add(element);
            }
            if (element instanceof BranchInstruction) {
                blocks.add(new ArrayList<>());
            }
        }
        return blocks;
    }

    private static Stream<Label> targets(CodeElement element) {
        return switch (element) {
            case BranchInstruction branch -> Stream.of(branch.target());
            case TableSwitchInstruction table ->
                Stream.concat(
                        Stream.of(table.defaultTarget()), table.cases().stream().map(SwitchCase::target));
            case LookupSwitchInstruction table ->
                Stream.concat(
                        Stream.of(table.defaultTarget()), table.cases().stream().map(SwitchCase::target));
            case ExceptionCatch handler -> Stream.of(handler.handler());
            default -> Stream.empty();
        };
    }

    /** The part of an instruction's price that no operand changes. */
    private long price(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                1 + priced(call).map(LibraryRule.Priced::units).orElse(0);
            case InvokeDynamicInstruction call ->
                1
                        + object(call.typeSymbol().parameterCount()
                                + call.bootstrapArgs().size());
            case NewObjectInstruction creation -> 1 + object(fields(JarClasses.nameOf(creation.className())));
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ -> 1 + object(0);
            case Instruction other ->
                other.opcode() == Opcode.DREM || other.opcode() == Opcode.FREM ? FLOATING_REMAINDER : 1;
            default -> 0;
        };
    }

    private static long object(long fields) {
        return (HEADER_BYTES + Long.BYTES * fields) * Meter.BYTE;
    }

    /** The price of a library's constructor covers the fields of its class. */
    private long fields(String type) {
        return classes.hierarchy(type).stream()
                .flatMap(each -> classes.own(each).stream())
                .flatMap(model -> model.fields().stream())
                .filter(field -> !field.flags().has(AccessFlag.STATIC))
                .count();
    }

    private Optional<LibraryRule.Priced> priced(InvokeInstruction call) {
        return calls.rule(call).map(LibraryRule.Priced.class::cast);
    }

    private void write(Instruction instruction) {
        switch (instruction) {
            case InvokeInstruction call ->
                priced(call).ifPresentOrElse(rule -> library.call(call, rule), () -> body.with(call));
            case InvokeDynamicInstruction call
            when call.bootstrapMethod().owner().displayName().equals("StringConcatFactory") -> library.join(call);
            case NewPrimitiveArrayInstruction array -> newArray(array, bytes(array.typeKind()));
            case NewReferenceArrayInstruction array -> newArray(array, bytes(TypeKind.REFERENCE));
            case NewMultiArrayInstruction arrays -> newArrays(arrays);
            case BranchInstruction branch
            when branch.opcode() == Opcode.IF_ACMPEQ || branch.opcode() == Opcode.IF_ACMPNE ->
                body.aload(meter)
                        .invokestatic(IDENTITY, "isSame", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object, METER))
                        .branch(branch.opcode() == Opcode.IF_ACMPEQ ? Opcode.IFNE : Opcode.IFEQ, branch.target());
            case ReturnInstruction result -> {
                // The JDK boxes the result of a lambda without a call that could be rewritten.
                library.canonicalize(result.typeKind().upperBound());
                body.aload(meter)
                        .iload(depth)
                        .invokevirtual(METER, "leave", MethodTypeDesc.of(CD_void, CD_int))
                        .with(result);
            }
            default -> body.with(instruction);
        }
    }

    private void newArray(Instruction creation, int bytesEach) {
        body.dup()
                .aload(meter)
                .swap()
                .i2l()
                .loadConstant((long) bytesEach * Meter.BYTE)
                .invokevirtual(METER, "charge", MethodTypeDesc.of(CD_void, CD_long, CD_long))
                .with(creation);
    }

    private void newArrays(NewMultiArrayInstruction creation) {
        ClassDesc element = creation.arrayType().asSymbol();
        List<LibraryCalls.Operand> lengths = library.spill(Collections.nCopies(creation.dimensions(), CD_int));
        body.aload(meter).loadConstant(lengths.size()).newarray(TypeKind.INT);
        for (int at = 0; at < lengths.size(); at++) {
            body.dup().loadConstant(at).iload(lengths.get(at).slot()).iastore();
            element = element.componentType();
        }
        body.loadConstant(bytes(TypeKind.from(element)))
                .invokevirtual(METER, "chargeArrays", MethodTypeDesc.of(CD_void, CD_int.arrayType(), CD_int));
        lengths.forEach(length -> body.iload(length.slot()));
        body.with(creation);
    }

    private static int bytes(TypeKind element) {
        return switch (element) {
            case BOOLEAN, BYTE -> Byte.BYTES;
            case CHAR, SHORT -> Short.BYTES;
            case LONG, DOUBLE -> Long.BYTES;
            default -> Integer.BYTES;
        };
    }

    private void charge(long units) {
        body.aload(meter).loadConstant(units).invokevirtual(METER, "charge", MethodTypeDesc.of(CD_void, CD_long));
    }
}
