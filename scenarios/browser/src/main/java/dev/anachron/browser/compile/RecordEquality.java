package dev.anachron.browser.compile;

import org.teavm.model.ClassHolder;
import org.teavm.model.ElementModifier;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.instructions.BinaryInstruction;
import org.teavm.model.instructions.InvocationType;
import org.teavm.model.instructions.InvokeInstruction;
import org.teavm.model.instructions.NumericOperandType;

/**
 * Lets a record compare its doubles as Java does. To TeaVM, a record with NaN differs from its
 * copy.
 */
final class RecordEquality {
    private static final MethodReference COMPARE =
            new MethodReference(Double.class, "compare", double.class, double.class, int.class);

    private RecordEquality() {}

    /** Replaces a comparison in the {@code equals} that Java's compiler wrote, which is final. */
    static void correct(BinaryInstruction comparison, MethodHolder method, ClassHolder type) {
        if (comparison.getOperandType() == NumericOperandType.DOUBLE
                && Record.class.getName().equals(type.getParent())
                && method.getName().equals("equals")
                && method.hasModifier(ElementModifier.FINAL)) {
            InvokeInstruction call = new InvokeInstruction();
            call.setType(InvocationType.SPECIAL);
            call.setMethod(COMPARE);
            call.setArguments(comparison.getFirstOperand(), comparison.getSecondOperand());
            call.setReceiver(comparison.getReceiver());
            comparison.replace(call);
        }
    }
}
