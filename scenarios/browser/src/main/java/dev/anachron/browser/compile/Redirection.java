package dev.anachron.browser.compile;

import dev.anachron.protocol.Protocols;
import dev.anachron.text.Resources;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.teavm.model.BasicBlock;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.Instruction;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.Variable;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;
import org.teavm.model.instructions.BinaryInstruction;
import org.teavm.model.instructions.InvocationType;
import org.teavm.model.instructions.InvokeInstruction;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/**
 * A plug-in of TeaVM, the compiler for browsers. It redirects calls of JDK methods to their
 * replacements in {@link StandIns}, and corrects the equality of records. It also fills two native
 * methods of {@code StandIns}: with the packaged files that scenarios can name, and with the sealed
 * types of messages.
 */
public final class Redirection implements TeaVMPlugin, ClassHolderTransformer {
    private static final String FOLDER = "/dev/anachron/load/";
    private static final List<String> FILES = List.of(
            "measured/aws-2017.csv",
            "measured/azure-2026.csv",
            "stored/zookeeper-on-raft.yaml",
            "systems/cassandra.yaml",
            "systems/cockroachdb.yaml",
            "systems/consul.yaml",
            "systems/cosmos-db.yaml",
            "systems/couchdb.yaml",
            "systems/dynamodb.yaml",
            "systems/etcd.yaml",
            "systems/hbase.yaml",
            "systems/lab-store.yaml",
            "systems/mongodb.yaml",
            "systems/mysql.yaml",
            "systems/postgresql.yaml",
            "systems/redis.yaml",
            "systems/riak.yaml",
            "systems/spanner.yaml",
            "systems/zookeeper.yaml");

    /** A method of the JDK and the one that is called instead. */
    private record Redirected(String type, MethodDescriptor method, boolean isStatic, Method to) {
        static Redirected of(Method to) {
            InsteadOf from = to.getAnnotation(InsteadOf.class);
            Stream<Class<?>> parameters =
                    Arrays.stream(to.getParameterTypes()).skip(from.isStatic() ? 0 : 1);
            ValueType[] signature = Stream.concat(parameters, Stream.of(to.getReturnType()))
                    .map(ValueType::parse)
                    .toArray(ValueType[]::new);
            return new Redirected(
                    from.type().getName(),
                    new MethodDescriptor(from.method(), signature),
                    from.isStatic(),
                    to);
        }

        boolean is(String called, MethodDescriptor descriptor, ClassHierarchy hierarchy) {
            return method.equals(descriptor)
                    && (called.equals(type)
                            || (!isStatic && hierarchy.isSuperType(type, called, false)));
        }
    }

    private final List<Redirected> all = Arrays.stream(StandIns.class.getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(InsteadOf.class))
            .map(Redirected::of)
            .toList();

    @Override
    public void install(TeaVMHost host) {
        host.add(this);
    }

    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        if (type.getName().equals(StandIns.class.getName())) {
            ClassHierarchy hierarchy = context.getHierarchy();
            MethodHolder packed = type.getMethod(new MethodDescriptor("packed", String.class));
            packed.getModifiers().remove(ElementModifier.NATIVE);
            ProgramEmitter.create(packed, hierarchy).constant(files()).returnValue();
            MethodHolder sealed = type.getMethod(new MethodDescriptor("sealed", Class[].class));
            sealed.getModifiers().remove(ElementModifier.NATIVE);
            fill(ProgramEmitter.create(sealed, hierarchy));
            return;
        }
        if (type.getName().startsWith("java.") || type.getName().startsWith("org.teavm.")) {
            return;
        }
        for (MethodHolder method : type.getMethods()) {
            if (method.getProgram() == null) {
                continue;
            }
            for (BasicBlock block : method.getProgram().getBasicBlocks()) {
                for (Instruction instruction : block) {
                    if (instruction instanceof InvokeInstruction call) {
                        redirect(call, context.getHierarchy());
                    } else if (instruction instanceof BinaryInstruction comparison) {
                        RecordEquality.correct(comparison, method, type);
                    }
                }
            }
        }
    }

    private void redirect(InvokeInstruction call, ClassHierarchy hierarchy) {
        MethodReference called = call.getMethod();
        for (Redirected one : all) {
            if (one.is(called.getClassName(), called.getDescriptor(), hierarchy)) {
                List<Variable> arguments = new ArrayList<>(call.getArguments());
                if (call.getInstance() != null) {
                    arguments.add(0, call.getInstance());
                }
                call.setInstance(null);
                call.setType(InvocationType.SPECIAL);
                call.setMethod(MethodReference.parse(one.to()));
                call.setArguments(arguments.toArray(new Variable[0]));
                return;
            }
        }
    }

    private static String files() {
        return FILES.stream()
                .map(name -> name.substring(name.indexOf('/') + 1) + "\0"
                        + Resources.text(Redirection.class, FOLDER + name))
                .collect(Collectors.joining("\0"));
    }

    /**
     * Makes the method return the sealed types of the messages of all protocols, each beside what
     * it permits.
     */
    private static void fill(ProgramEmitter program) {
        List<Class<?>> pairs = new ArrayList<>();
        Protocols.known()
                .forEach(
                        protocol -> protocol.messages().forEach(type -> addPermitted(type, pairs)));
        ValueEmitter array = program.constructArray(Class.class, pairs.size());
        for (int i = 0; i < pairs.size(); i++) {
            array.setElement(i, program.constant(pairs.get(i)));
        }
        array.returnValue();
    }

    private static void addPermitted(Class<?> type, List<Class<?>> pairs) {
        if (type.isSealed()) {
            for (Class<?> permitted : type.getPermittedSubclasses()) {
                pairs.add(type);
                pairs.add(permitted);
                addPermitted(permitted, pairs);
            }
        }
    }
}
