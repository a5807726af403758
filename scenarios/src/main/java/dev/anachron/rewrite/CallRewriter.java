package dev.anachron.rewrite;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites one method of a library: calls for time, randomness, threads and logs go to simulated
 * substitutes, and each loop turn is counted. It adds no jump, so the method's stack map frames
 * stay right.
 */
final class CallRewriter extends MethodVisitor {
    private static final String CONSTRUCTOR = "<init>";
    private static final Set<String> LOGGERS =
            Set.of("org/slf4j/LoggerFactory", "org/apache/logging/log4j/LogManager");

    private final BiPredicate<String, Class<?>> isSubtype;
    private final Set<Label> seenLabels = new HashSet<>();

    /** A lambda may be the body of a loop of Java's, such as that of a stream. */
    private final boolean isLambda;

    CallRewriter(MethodVisitor next, BiPredicate<String, Class<?>> isSubtype, boolean isLambda) {
        super(Opcodes.ASM9, next);
        this.isSubtype = isSubtype;
        this.isLambda = isLambda;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (isLambda) {
            call(Environment.class, "iterate", "()V");
        }
    }

    private void call(Class<?> type, String method, String descriptor) {
        super.visitMethodInsn(
                Opcodes.INVOKESTATIC, Substitutes.name(type), method, descriptor, false);
    }

    @Override
    public void visitLabel(Label label) {
        seenLabels.add(label);
        super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        if (seenLabels.contains(target)) {
            call(Environment.class, "iterate", "()V");
        }
        super.visitJumpInsn(opcode, target);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? Substitutes.subclass(type) : type);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (owner.equals("java/lang/System") && descriptor.equals("Ljava/io/PrintStream;")) {
            call(LogCalls.class, "console", "(" + descriptor + ")" + descriptor);
        }
    }

    @Override
    public void visitMethodInsn(
            int opcode, String owner, String name, String descriptor, boolean isInterface) {
        boolean isStatic = opcode == Opcodes.INVOKESTATIC;
        Handle substitute = opcode == Opcodes.INVOKESPECIAL
                ? null
                : Substitutes.method(isStatic, owner, name, descriptor, isSubtype);
        if (substitute != null) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    substitute.getOwner(),
                    substitute.getName(),
                    substitute.getDesc(),
                    false);
            return;
        }
        // A subclass of Thread calls sleep under its own name.
        boolean isSleep = isStatic && name.equals("sleep") && isSubtype.test(owner, Thread.class);
        String refusal = Refusals.of(isSleep ? "java/lang/Thread" : owner, name, descriptor);
        if (refusal != null) {
            super.visitLdcInsn(refusal);
            call(Environment.class, "refuse", "(Ljava/lang/String;)V");
        }
        if (name.equals(CONSTRUCTOR)) {
            super.visitMethodInsn(
                    opcode,
                    Substitutes.subclass(owner),
                    name,
                    pushDefault(owner, descriptor),
                    false);
        } else if (!isStatic || !replacedFactory(owner, name, descriptor)) {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }

    /**
     * Pushes the argument without which a constructor would ask the machine, and returns the
     * descriptor with it.
     */
    private String pushDefault(String owner, String descriptor) {
        if (descriptor.equals("()V") && owner.equals("java/util/Date")) {
            call(ClockCalls.class, "currentTimeMillis", "()J");
        } else if (descriptor.equals("()V") && owner.equals("java/util/SplittableRandom")) {
            call(RandomCalls.class, "seed", "()J");
        } else {
            return descriptor;
        }
        return "(J)V";
    }

    /** Replaces the static methods that have many overloads; returns whether this was one. */
    private boolean replacedFactory(String owner, String name, String descriptor) {
        Type result = Type.getReturnType(descriptor);
        int arguments = Type.getArgumentCount(descriptor);
        if (name.equals("of")
                && arguments > 1
                && (owner.equals("java/util/Set") || owner.equals("java/util/Map"))) {
            packIntoArray(arguments);
            call(
                    OrderCalls.class,
                    owner.endsWith("Set") ? "setOf" : "mapOf",
                    "([Ljava/lang/Object;)" + result);
        } else if (name.equals("now")
                && owner.startsWith("java/time/")
                && !descriptor.contains("Clock")) {
            call(
                    ClockCalls.class,
                    arguments == 0 ? "systemUTC" : "system",
                    descriptor.replace(")" + result, ")Ljava/time/Clock;"));
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, owner, name, "(Ljava/time/Clock;)" + result, false);
        } else if (name.startsWith("new") && owner.equals("java/util/concurrent/Executors")) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
            call(
                    ThreadCalls.class,
                    "pool",
                    "(Ljava/util/concurrent/ExecutorService;)Ljava/util/concurrent/ScheduledExecutorService;");
        } else if (name.equals("getLogger") && arguments <= 1 && LOGGERS.contains(owner)) {
            if (arguments == 0) {
                super.visitInsn(Opcodes.ACONST_NULL);
            }
            super.visitLdcInsn(result);
            call(
                    LogCalls.class,
                    "logger",
                    "(Ljava/lang/Object;Ljava/lang/Class;)Ljava/lang/Object;");
            super.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
        } else {
            return false;
        }
        return true;
    }

    /** Moves this many objects from the stack into an array. */
    private void packIntoArray(int objects) {
        super.visitIntInsn(Opcodes.BIPUSH, objects);
        super.visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/Object");
        for (int i = objects - 1; i >= 0; i--) {
            super.visitInsn(Opcodes.DUP_X1);
            super.visitInsn(Opcodes.SWAP);
            super.visitIntInsn(Opcodes.BIPUSH, i);
            super.visitInsn(Opcodes.SWAP);
            super.visitInsn(Opcodes.AASTORE);
        }
    }
}
