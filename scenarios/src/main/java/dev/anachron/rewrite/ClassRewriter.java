package dev.anachron.rewrite;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Makes one class of a library deterministic: redirects its calls, isolates its static initializer,
 * and replaces its identity hash code.
 */
final class ClassRewriter extends ClassVisitor {
    private static final String OBJECT = "java/lang/Object";
    private static final String ENVIRONMENT = Substitutes.name(Environment.class);
    private static final String IDENTITY = "$identityHashCode";

    private final BiPredicate<String, Class<?>> isSubtype;
    private final String name;
    private final boolean needsHashCode;
    private boolean hasFrames;

    private ClassRewriter(
            ClassVisitor next, ClassReader type, BiPredicate<String, Class<?>> isSubtype) {
        super(Opcodes.ASM9, next);
        this.isSubtype = isSubtype;
        this.name = type.getClassName();
        this.needsHashCode = OBJECT.equals(type.getSuperName())
                && (type.getAccess() & Opcodes.ACC_INTERFACE) == 0
                && !declaresHashCode(type);
    }

    /** @param isSubtype whether the class with this internal name is a subtype of a type of Java */
    static byte[] rewritten(byte[] original, BiPredicate<String, Class<?>> isSubtype) {
        ClassReader reader = new ClassReader(original);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        // ThreadLocalRandom is final, so its name is replaced everywhere.
        ClassVisitor renamed = new ClassRemapper(
                writer,
                new SimpleRemapper(
                        Opcodes.ASM9,
                        Substitutes.name(ThreadLocalRandom.class),
                        Substitutes.name(RandomCalls.NodeRandom.class)));
        ClassVisitor calls = new ClassRewriter(renamed, reader, isSubtype);
        reader.accept(
                new MethodReferences(calls, reader.getClassName(), reader.getAccess()),
                ClassReader.EXPAND_FRAMES);
        return writer.toByteArray();
    }

    private static boolean declaresHashCode(ClassReader type) {
        boolean[] declares = {false};
        type.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access,
                            String method,
                            String descriptor,
                            String signature,
                            String[] exceptions) {
                        declares[0] |= method.equals("hashCode") && descriptor.equals("()I");
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        return declares[0];
    }

    @Override
    public void visit(
            int version,
            int access,
            String type,
            String signature,
            String superName,
            String[] interfaces) {
        int major = version & 0xffff;
        hasFrames = major >= Opcodes.V1_6;
        // Classes became constants with Java 5.
        super.visit(
                major < Opcodes.V1_5 ? Opcodes.V1_5 : version,
                access,
                type,
                signature,
                Substitutes.subclass(superName),
                interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = super.visitMethod(access, method, descriptor, signature, exceptions);
        if (method.equals("<clinit>")) {
            next = new Initializer(next);
        } else if (method.equals("<init>") && needsHashCode) {
            next = new Constructor(next);
        }
        return new CallRewriter(next, isSubtype, method.startsWith("lambda$"));
    }

    @Override
    public void visitEnd() {
        if (needsHashCode) {
            visitField(
                            Opcodes.ACC_PRIVATE | Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC,
                            IDENTITY,
                            "I",
                            null,
                            null)
                    .visitEnd();
            MethodVisitor code = super.visitMethod(
                    Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC, "hashCode", "()I", null, null);
            code.visitCode();
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitFieldInsn(Opcodes.GETFIELD, name, IDENTITY, "I");
            code.visitInsn(Opcodes.IRETURN);
            code.visitMaxs(0, 0);
            code.visitEnd();
        }
        super.visitEnd();
    }

    /**
     * Sets the hash code right after {@code super()}. If it were set at first use, a static
     * object's would depend on earlier runs.
     */
    private final class Constructor extends MethodVisitor {
        private int otherObjects;

        Constructor(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            otherObjects += opcode == Opcodes.NEW && type.equals(OBJECT) ? 1 : 0;
            super.visitTypeInsn(opcode, type);
        }

        @Override
        public void visitMethodInsn(
                int opcode, String owner, String method, String descriptor, boolean isInterface) {
            super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
            if (!owner.equals(OBJECT) || !method.equals("<init>")) {
                return;
            }
            if (otherObjects > 0) {
                otherObjects--;
            } else {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitInsn(Opcodes.DUP);
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        ENVIRONMENT,
                        "identity",
                        "(Ljava/lang/Object;)I",
                        false);
                super.visitFieldInsn(Opcodes.PUTFIELD, name, IDENTITY, "I");
            }
        }
    }

    /**
     * Isolates a static initializer from the node. Only the first run executes it, so it must not
     * use up the node's random numbers.
     */
    private final class Initializer extends MethodVisitor {
        private final Label start = new Label();

        Initializer(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitLdcInsn(name);
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, ENVIRONMENT, "isolate", "(Ljava/lang/String;)V", false);
            super.visitLabel(start);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN) {
                resume();
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            Label thrown = new Label();
            super.visitTryCatchBlock(start, thrown, thrown, null);
            super.visitLabel(thrown);
            if (hasFrames) {
                super.visitFrame(
                        Opcodes.F_NEW, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
            }
            resume();
            super.visitInsn(Opcodes.ATHROW);
            super.visitMaxs(stack, locals);
        }

        private void resume() {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, ENVIRONMENT, "resume", "()V", false);
        }
    }
}
