package dev.anachron.bench.mutation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Finds the instructions of a method that can have an effect, since a mutant of any other one costs
 * a whole hunt.
 */
final class MethodCode {

    private final CodeTable table;
    private final InsnList code;

    /** A statement or a condition begins where the operand stack is empty. */
    private final BitSet starts = new BitSet();

    private final BitSet reachable = new BitSet();

    MethodCode(String owner, MethodNode method, CodeTable table) {
        this.table = table;
        this.code = method.instructions;
        AnalyzerAdapter frames =
                new AnalyzerAdapter(owner, method.access, method.name, method.desc, null);
        for (int i = 0; i < code.size(); i++) {
            starts.set(i, opcode(i) >= 0 && frames.stack.isEmpty());
            code.get(i).accept(frames);
        }
        starts.set(code.size());
        reach(0);
        method.tryCatchBlocks.forEach(block -> reach(code.indexOf(block.handler)));
    }

    /** Whether it is reachable, and does more than prepare or guard a call that is left out. */
    boolean hasEffect(int index) {
        return reachable.get(index)
                && !isOmittedCall(end(index))
                && !(code.get(index) instanceof JumpInsnNode jump
                        && nextEffect(index + 1) == nextEffect(code.indexOf(jump.label)));
    }

    /**
     * The member that an instruction uses; for a condition, all members and classes that it
     * mentions.
     */
    List<String> names(int index) {
        List<String> names = new ArrayList<>();
        int first = code.get(index) instanceof JumpInsnNode ? starts.previousSetBit(index) : index;
        for (int i = first; i <= index; i++) {
            if (code.get(i) instanceof MethodInsnNode call) {
                names.add(simpleName(call.owner) + "." + call.name);
            } else if (code.get(i) instanceof FieldInsnNode field) {
                names.add(simpleName(field.owner) + "." + field.name);
            } else if (code.get(i) instanceof TypeInsnNode type) {
                names.add(simpleName(type.desc));
            } else if (code.get(i) instanceof JumpInsnNode && i < index) {
                names.clear();
            }
        }
        return names;
    }

    /** Nested classes get a dot, so that ids need no quotes in a shell. */
    static String simpleName(String internalName) {
        return internalName.substring(internalName.lastIndexOf('/') + 1).replace('$', '.');
    }

    private void reach(int index) {
        if (!reachable.get(index)) {
            reachable.set(index);
            successors(index).forEach(this::reach);
        }
    }

    private List<Integer> successors(int index) {
        int opcode = opcode(index);
        if (opcode == Opcodes.ATHROW || (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN)) {
            return List.of();
        } else if (opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
            // Any later statement may be a case.
            return starts.stream()
                    .filter(i -> i > index && i < code.size())
                    .boxed()
                    .toList();
        }
        if (!(code.get(index) instanceof JumpInsnNode jump)) {
            return List.of(index + 1);
        }
        int target = code.indexOf(jump.label);
        if (opcode != Opcodes.IFEQ && opcode != Opcodes.IFNE) {
            return opcode == Opcodes.GOTO ? List.of(target) : List.of(index + 1, target);
        }
        return switch (table.row(names(index)).treatment()) {
            case FALSE -> List.of(opcode == Opcodes.IFEQ ? target : index + 1);
            case TRUE -> List.of(opcode == Opcodes.IFNE ? target : index + 1);
            case OMIT, HUNT -> List.of(index + 1, target);
        };
    }

    /** Skips labels, calls that are left out, and conditions with a fixed value. */
    private int nextEffect(int index) {
        if (opcode(index) < 0 || opcode(index) == Opcodes.GOTO) {
            return nextEffect(successors(index).get(0));
        }
        int end = end(index);
        boolean fixed = (opcode(end) == Opcodes.IFEQ || opcode(end) == Opcodes.IFNE)
                && successors(end).size() == 1;
        return fixed || isOmittedCall(end) ? nextEffect(successors(end).get(0)) : index;
    }

    private boolean isOmittedCall(int index) {
        return code.get(index) instanceof MethodInsnNode
                && table.row(names(index)).treatment() == CodeTable.Treatment.OMIT;
    }

    /** The last instruction of the same statement or condition. */
    private int end(int index) {
        int end = starts.nextSetBit(index + 1) - 1;
        while (opcode(end) < 0) {
            end--;
        }
        return end;
    }

    private int opcode(int index) {
        return code.get(index).getOpcode();
    }
}
