package dev.anachron.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Checks a student's classes against {@link AllowedMembers}, and loads none. It holds only for
 * classes that Anachron has compiled itself, since it trusts the bootstrap methods that the
 * compiler chooses. A process for each node would be too slow for a hunt.
 */
final class AllowedCode {
    private static final int MAX_REFUSALS = 20;

    private final Map<String, ClassNode> ownClasses = new TreeMap<>();
    private final Set<String> refusals = new LinkedHashSet<>();
    private final Path source;

    private AllowedCode(Path source) {
        this.source = source;
    }

    static void check(Path source, Path classes) throws IOException, UnusableProtocolException {
        AllowedCode code = new AllowedCode(source);
        try (Stream<Path> all = Files.walk(classes)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[7] = Opcodes.V25; // ASM refuses the version number of a newer compiler
                ClassNode type = new ClassNode();
                new ClassReader(bytes).accept(type, 0);
                code.ownClasses.put(type.name, type);
            }
        }
        code.ownClasses.values().forEach(code::check);
        if (!code.refusals.isEmpty()) {
            throw new UnusableProtocolException(
                    source,
                    code.refusals.stream()
                            .limit(MAX_REFUSALS)
                            .collect(Collectors.joining(
                                    "\n  ", "a lab does not allow all that it uses:\n  ", "")));
        }
    }

    private void check(ClassNode type) {
        int line = firstLine(type.methods);
        if (isReserved(type.name)) {
            refuse(line, type.name, "choose a package of your own, or none");
        }
        // So all inherited members are allowed, except those that are refused by name.
        Stream.concat(Stream.of(type.superName), type.interfaces.stream())
                .forEach(parent -> checkType(line, parent));
        for (MethodNode method : type.methods) {
            int first = method.instructions.size() == 0 ? line : firstLine(List.of(method));
            if ((method.access & Opcodes.ACC_NATIVE) != 0) {
                refuse(first, "native " + method.name, "write the method in Java");
            } else if ((method.name + method.desc).equals("finalize()V")) {
                refuse(first, "finalize", "give the method another name");
            }
            check(method, first);
        }
    }

    /**
     * Whether a class name belongs to the JDK, Anachron or a library. Java would then load that
     * class in place of the checked one.
     */
    private static boolean isReserved(String name) {
        ClassLoader loader = AllowedCode.class.getClassLoader();
        return name.matches("(javax?|jdk|sun|com/sun|dev/anachron)/.*")
                || loader.getResource(name + ".class") != null
                || (name.matches(".+/.+/.+")
                        && loader.getResource(name.substring(0, name.lastIndexOf('/'))) != null);
    }

    private void check(MethodNode method, int firstLine) {
        int line = firstLine;
        for (AbstractInsnNode instruction : method.instructions) {
            switch (instruction) {
                case LineNumberNode number -> line = number.line;
                case MethodInsnNode call -> checkUse(line, call.owner, call.name, call.desc);
                case FieldInsnNode field -> checkUse(line, field.owner, field.name, "");
                case LdcInsnNode constant
                when constant.cst instanceof Type literal && literal.getSort() == Type.OBJECT ->
                    checkType(line, literal.getInternalName());
                case InvokeDynamicInsnNode dynamic -> {
                    for (Object argument : dynamic.bsmArgs) {
                        if (argument instanceof Handle handle) {
                            checkUse(line, handle.getOwner(), handle.getName(), handle.getDesc());
                        }
                    }
                }
                default -> {}
            }
        }
    }

    private void checkType(int line, String type) {
        if (!ownClasses.containsKey(type) && !AllowedMembers.allowsType(type)) {
            refuse(line, type, AllowedMembers.replacement(type));
        }
    }

    private void checkUse(int line, String owner, String name, String descriptor) {
        ClassNode type = ownClasses.get(owner);
        boolean allowed = type == null
                ? AllowedMembers.allows(owner, name, descriptor)
                : !AllowedMembers.refusesInherited(name, descriptor)
                        || isImplemented(type, name, descriptor);
        if (!allowed) {
            String member = owner + "." + name;
            refuse(
                    line,
                    name.equals("<init>") ? "new " + owner : member,
                    AllowedMembers.replacement(member));
        }
    }

    /**
     * Whether a student's class declares this method itself. An interface does not count, since an
     * inherited method can implement it.
     */
    private static boolean isImplemented(ClassNode type, String name, String descriptor) {
        return (type.access & Opcodes.ACC_INTERFACE) == 0
                && type.methods.stream()
                        .anyMatch(method ->
                                method.name.equals(name) && method.desc.equals(descriptor));
    }

    private static int firstLine(List<MethodNode> methods) {
        List<AbstractInsnNode> all = new ArrayList<>();
        methods.forEach(method -> method.instructions.forEach(all::add));
        return all.stream()
                .filter(LineNumberNode.class::isInstance)
                .mapToInt(node -> ((LineNumberNode) node).line)
                .min()
                .orElse(1);
    }

    private void refuse(int line, String what, String replacement) {
        refusals.add(source + ":" + line + ": " + what.replace('/', '.') + "; " + replacement);
    }
}
