package dev.anachron.program;

import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.guest.Sandbox;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Rewrites and loads the classes of a {@link JavaProgram}, and starts it. With static fields, each
 * start of a node loads them again.
 */
public final class JavaProgramClasses implements Sandbox.Opened {
    static final String LOADER = "program";
    private static final String GUEST = Type.getInternalName(JavaGuest.class);

    private final Map<String, byte[]> classes = new TreeMap<>();
    private final Loader shared = new Loader();
    private boolean hasStaticState;
    private String main = "";

    private JavaProgramClasses() {}

    /**
     * The program in a folder of classes; null if there is none.
     *
     * @throws MisbehavedProgramException if there are several
     */
    public static @Nullable JavaProgramClasses in(Path folder) throws IOException {
        List<byte[]> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.add(Files.readAllBytes(file));
            }
        }
        // Other classes are not parsed, since they may be newer than ASM.
        if (files.stream()
                .noneMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1)
                        .contains(Type.getInternalName(JavaProgram.class)))) {
            return null;
        }
        JavaProgramClasses found = new JavaProgramClasses();
        files.forEach(found::add);
        List<String> programs =
                found.classes.keySet().stream().filter(found::isProgram).toList();
        if (programs.size() != 1) {
            throw new MisbehavedProgramException(
                    "expected one class that extends JavaProgram and is not abstract, but there are "
                            + programs.size());
        }
        found.main = programs.getFirst();
        return found;
    }

    private boolean isProgram(String name) {
        try {
            Class<?> type = shared.loadClass(name);
            return JavaProgram.class.isAssignableFrom(type)
                    && !Modifier.isAbstract(type.getModifiers());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private void add(byte[] bytes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        hasStaticState |= type.fields.stream()
                .anyMatch(field -> Modifier.isStatic(field.access) && field.value == null);
        type.methods.forEach(method -> rewrite(method.instructions));
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        classes.put(type.name.replace('/', '.'), writer.toByteArray());
    }

    /**
     * Keeps a program from ending Anachron, from hanging it, and from printing among its output.
     */
    private static void rewrite(InsnList code) {
        for (AbstractInsnNode instruction : code.toArray()) {
            switch (instruction) {
                case JumpInsnNode jump
                when code.indexOf(jump.label) < code.indexOf(jump) ->
                    code.insertBefore(
                            instruction,
                            new MethodInsnNode(Opcodes.INVOKESTATIC, GUEST, "loops", "()V"));
                case MethodInsnNode call
                when call.owner.equals("java/lang/System") && call.name.equals("exit") ->
                    call.owner = GUEST;
                case FieldInsnNode field
                when field.owner.equals("java/lang/System") && !field.name.equals("in") ->
                    code.set(
                            instruction,
                            new MethodInsnNode(
                                    Opcodes.INVOKESTATIC, GUEST, "log", "()" + field.desc));
                default -> {}
            }
        }
    }

    @Override
    public Guest start(String name, long seed, long patienceNanos) {
        return new JavaGuest(
                () -> {
                    Constructor<?> constructor = (hasStaticState ? new Loader() : shared)
                            .loadClass(main)
                            .getDeclaredConstructor();
                    constructor.setAccessible(true);
                    return (JavaProgram) constructor.newInstance();
                },
                seed,
                patienceNanos);
    }

    private final class Loader extends ClassLoader {
        Loader() {
            super(LOADER, JavaProgram.class.getClassLoader());
            setDefaultAssertionStatus(true);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] bytes = classes.get(name);
            if (bytes == null) {
                throw new ClassNotFoundException(name);
            }
            return defineClass(name, bytes, 0, bytes.length);
        }
    }
}
