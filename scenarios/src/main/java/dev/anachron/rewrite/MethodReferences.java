package dev.anachron.rewrite;

import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Turns each method or constructor reference in a class into a generated lambda, so that
 * {@link CallRewriter} sees its call, too.
 */
final class MethodReferences extends ClassVisitor {
    private static final int GENERATED =
            Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    private static final Type SERIALIZED = Type.getType(SerializedLambda.class);
    private static final String AS_COMPILED = "$asCompiled";
    private static final String AS_COMPILED_DESCRIPTOR =
            Type.getMethodDescriptor(SERIALIZED, SERIALIZED);

    private final List<Reference> references = new ArrayList<>();
    private final String owner;
    private final boolean isInterface;
    private boolean deserializes;

    /** @param line the reference's line in the source, for stack traces; 0 if unknown */
    private record Reference(Handle target, Handle lambda, int line) {}

    MethodReferences(ClassVisitor next, String owner, int access) {
        super(Opcodes.ASM9, next);
        this.owner = owner;
        this.isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String descriptor, String signature, String[] exceptions) {
        return new MethodVisitor(
                Opcodes.ASM9,
                super.visitMethod(access, method, descriptor, signature, exceptions)) {
            private int line;

            @Override
            public void visitCode() {
                super.visitCode();
                if (method.equals("$deserializeLambda$")) {
                    deserializes = true;
                    super.visitVarInsn(Opcodes.ALOAD, 0);
                    super.visitMethodInsn(
                            Opcodes.INVOKESTATIC,
                            owner,
                            AS_COMPILED,
                            AS_COMPILED_DESCRIPTOR,
                            isInterface);
                    super.visitVarInsn(Opcodes.ASTORE, 0);
                }
            }

            @Override
            public void visitLineNumber(int number, Label start) {
                line = number;
                super.visitLineNumber(number, start);
            }

            @Override
            public void visitInvokeDynamicInsn(
                    String name, String factory, Handle bootstrap, Object... arguments) {
                Object[] rewritten = arguments.clone();
                if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                        && arguments[1] instanceof Handle target
                        && !target.getName().startsWith("lambda$")) {
                    Handle lambda = lambdaFor(target, Type.getArgumentTypes(factory));
                    references.add(new Reference(target, lambda, line));
                    rewritten[1] = lambda;
                }
                super.visitInvokeDynamicInsn(name, factory, bootstrap, rewritten);
            }
        };
    }

    private Handle lambdaFor(Handle target, Type[] captured) {
        List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
        Type result = Type.getReturnType(target.getDesc());
        if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            result = Type.getObjectType(target.getOwner());
        } else if (target.getTag() != Opcodes.H_INVOKESTATIC) {
            // LambdaMetafactory demands the exact type for what a static method captures.
            parameters.add(
                    0, captured.length > 0 ? captured[0] : Type.getObjectType(target.getOwner()));
        }
        return new Handle(
                Opcodes.H_INVOKESTATIC,
                owner,
                "lambda$$reference$" + references.size(),
                Type.getMethodDescriptor(result, parameters.toArray(Type[]::new)),
                isInterface);
    }

    @Override
    public void visitEnd() {
        references.forEach(this::writeLambda);
        if (deserializes) {
            writeAsCompiled();
        }
        super.visitEnd();
    }

    private void writeLambda(Reference reference) {
        Handle target = reference.target();
        String descriptor = reference.lambda().getDesc();
        MethodVisitor code =
                super.visitMethod(GENERATED, reference.lambda().getName(), descriptor, null, null);
        code.visitCode();
        if (reference.line() > 0) {
            Label start = new Label();
            code.visitLabel(start);
            code.visitLineNumber(reference.line(), start);
        }
        if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            code.visitTypeInsn(Opcodes.NEW, target.getOwner());
            code.visitInsn(Opcodes.DUP);
        }
        int slot = 0;
        for (Type parameter : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
            slot += parameter.getSize();
        }
        code.visitMethodInsn(
                opcode(target),
                target.getOwner(),
                target.getName(),
                target.getDesc(),
                target.isInterface());
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    private static int opcode(Handle target) {
        return switch (target.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKESPECIAL;
        };
    }

    /**
     * Writes a method that passes a serialized form through {@link SerializedReferences}, once for
     * each reference.
     */
    private void writeAsCompiled() {
        Type text = Type.getType(String.class);
        String descriptor = Type.getMethodDescriptor(
                SERIALIZED,
                SERIALIZED,
                Type.getType(Class.class),
                text,
                Type.INT_TYPE,
                text,
                text,
                text);
        MethodVisitor code =
                super.visitMethod(GENERATED, AS_COMPILED, AS_COMPILED_DESCRIPTOR, null, null);
        code.visitCode();
        code.visitVarInsn(Opcodes.ALOAD, 0);
        for (Reference reference : references) {
            Handle target = reference.target();
            code.visitLdcInsn(Type.getObjectType(owner));
            code.visitLdcInsn(reference.lambda().getName());
            code.visitLdcInsn(target.getTag());
            code.visitLdcInsn(target.getOwner());
            code.visitLdcInsn(target.getName());
            code.visitLdcInsn(target.getDesc());
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Substitutes.name(SerializedReferences.class),
                    "asCompiled",
                    descriptor,
                    false);
        }
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }
}
