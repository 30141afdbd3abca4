package io.quorate.api.module.rules;

import io.quorate.api.module.runtime.Charge;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides for the instructions of one jar whether they use the module's own code, or else which rule applies. Not thread-safe. */
final class CallRules {
    private static final LibraryRule FREE = new LibraryRule.Priced(0, List.of(), Optional.empty());
    private static final LibraryRule NEW_ARRAY = new LibraryRule.Priced(100, List.of(Charge.MAKES), Optional.empty());

    private final JarClasses classes;
    private final Map<ClassMember, LibraryRule> rules = new TreeMap<>();

    CallRules(JarClasses classes) {
        this.classes = classes;
    }

    /** The rule for a call; empty if it goes to a method of the module, which charges for itself. */
    Optional<LibraryRule> rule(InvokeInstruction call) {
        ClassMember member = ClassMember.of(call);
        if (call.owner().asSymbol().isArray()) {
            return Optional.of(member.name().equals("clone") ? NEW_ARRAY : listed(member.in(Object.class.getName())));
        }
        boolean isOwn = classes.declared(member).isPresent();
        if (call.opcode() == Opcode.INVOKESPECIAL && !isOwn && member.is("toString", "()Ljava/lang/String;")) {
            return Optional.of(
                    classes.isSubtype(member.owner(), Enum.class)
                            ? FREE
                            : new LibraryRule.Refused(
                                    "the text of the superclass includes an identity hash: join the fields that you need",
                                    false));
        }
        return isOwn && !isUnmetered(member) ? Optional.empty() : Optional.of(listed(member));
    }

    /** The rule for a field that the module does not declare. */
    LibraryRule ruleOfField(ClassMember field) {
        return classes.isEnumConstant(field) ? FREE : listed(field);
    }

    /**
     * Whether a method of the module counts as one of the library, which is priced where it is called. The JDK calls these methods too,
     * as often as its caches and hash codes make it.
     */
    boolean isUnmetered(ClassMember method) {
        return method.is("equals", "(Ljava/lang/Object;)Z")
                || method.is("hashCode", "()I")
                || (method.signature().equals("values()") && classes.isSubtype(method.owner(), Enum.class));
    }

    /** The rule that the list of the library has for a member. */
    LibraryRule listed(ClassMember member) {
        return rules.computeIfAbsent(member, _ -> {
            List<String> types = classes.hierarchy(member.owner());
            boolean isShared = SharedClasses.SHARED.contains(member.owner()) && !classes.isGenerated(member.owner());
            return Library.rule(member, types, isShared);
        });
    }
}
