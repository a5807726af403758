package dev.anachron.bench.mutation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassPath;
import org.pitest.mutationtest.engine.MutationDetails;

/** Lists the mutants of the protocols' logic. */
final class MutantFinder {

    static final List<String> PROTOCOLS = List.of("raft", "paxos", "zab");

    private final String protocol;
    private final CodeTable table;
    private final ClassNode type = new ClassNode();
    private final Map<String, MethodCode> methods = new HashMap<>();

    private MutantFinder(String protocol, CodeTable table, String className) {
        this.protocol = protocol;
        this.table = table;
        new ClassReader(MutantLoader.original(className)).accept(type, ClassReader.EXPAND_FRAMES);
        type.methods.stream()
                .filter(method -> method.instructions.size() > 0)
                .forEach(method -> methods.put(
                        method.name + method.desc, new MethodCode(type.name, method, table)));
    }

    /** The mutants of a half in their random order, so that the first ones are a sample. */
    static List<Mutant> of(Half half) {
        List<String> classes = new ClassPath().classNames().stream().distinct().toList();
        List<Mutant> all = new ArrayList<>();
        for (String protocol : PROTOCOLS) {
            CodeTable table = new CodeTable(protocol);
            String prefix = MutantLoader.prefix(protocol);
            for (String name : classes) {
                if (name.startsWith(prefix)) {
                    MutantFinder finder = new MutantFinder(protocol, table, name);
                    Stream.of(Operator.values()).map(finder::mutants).forEach(all::addAll);
                }
            }
        }
        return all.stream()
                .filter(mutant -> Half.of(mutant.id()) == half)
                .sorted(Comparator.comparingLong(mutant -> Half.rank(mutant.id())))
                .toList();
    }

    private List<Mutant> mutants(Operator operator) {
        String owner = MethodCode.simpleName(type.name) + ".";
        Map<String, Integer> ordinals = new HashMap<>();
        List<Mutant> mutants = new ArrayList<>();
        for (MutationDetails details :
                operator.engine.findMutations(ClassName.fromString(type.name))) {
            MethodCode code = Objects.requireNonNull(methods.get(
                    details.getMethod() + details.getId().getLocation().getMethodDesc()));
            int index = details.getInstructionIndex();
            List<String> names = new ArrayList<>(code.names(index));
            // With the member in the id, another call or assignment in the method changes no
            // ordinal.
            String member = operator == Operator.CALL || operator == Operator.ASSIGN
                    ? names.get(0).replaceFirst(".*\\.", "")
                    : "";
            // The numbers of lambdas depend on the other methods of the class.
            String method = details.getMethod()
                    .replace("<init>", "new")
                    .replaceFirst("\\$(\\w+)\\$\\d+", ".$1");
            String stem =
                    protocol + "." + owner + method + ":" + operator.name().toLowerCase(Locale.ROOT)
                            + (member.isEmpty() ? "" : "-" + member);
            String id = stem + ":" + ordinals.merge(stem, 1, Integer::sum);
            names.addAll(List.of(owner + method, owner + method.replace("lambda.", "")));
            CodeTable.Row row = table.row(names);
            boolean wiring = operator == Operator.ASSIGN && method.equals("new") && isFinal(member);
            if (row.treatment() == CodeTable.Treatment.HUNT && code.hasEffect(index) && !wiring) {
                mutants.add(new Mutant(id, operator, details, row.scenario()));
            }
        }
        return mutants;
    }

    /** The compiler does not let an author forget to assign such a field. */
    private boolean isFinal(String field) {
        return type.fields.stream()
                .anyMatch(member ->
                        member.name.equals(field) && (member.access & Opcodes.ACC_FINAL) != 0);
    }
}
