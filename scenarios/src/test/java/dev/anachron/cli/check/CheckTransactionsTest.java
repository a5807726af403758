package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code check} says of transactions, in the forms in which others record them. */
class CheckTransactionsTest {
    private static final String SKEW = """
            {:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :y 1]]}
            {:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:w :x 2]]}
            {:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:w :y 1]]}
            {:process 1, :type :ok, :f :txn, :value [[:r :y nil] [:w :x 2]]}
            """;

    private static final String BANK = """
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value {0 10, 1 10}}
            {:process 0, :type :invoke, :f :transfer, :value {:from 0, :to 1, :amount 3}}
            {:process 0, :type :ok, :f :transfer, :value {:from 0, :to 1, :amount 3}}
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value {0 7, 1 13}}
            """;

    @TempDir
    private Path folder;

    private Ran check(String history, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("history"), history);
        List<String> words = new ArrayList<>(List.of("check", file.toString()));
        words.addAll(List.of(more));
        return Ran.of(words.toArray(String[]::new));
    }

    @Test
    void aWriteSkewIsTold() throws IOException {
        Ran ran = check(SKEW);
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ran.unwrapped())
                .contains("transactions on registers, 2 transactions of 2 processes on 2 objects")
                .contains("Strongest that held: strong-snapshot-isolation.")
                .contains(
                        "repeatable-read violated: write skew (G2-item): T1 missed T2's write x=2,"
                                + " and T2 missed T1's write y=1; so each has to come before the other.")
                .contains("line 4      T2, p1: read y → nil, write x=2");
    }

    /** A result names the clients and their values, which are not in Elle's format. */
    @Test
    void aResultWithTransactionsIsJudged() throws IOException {
        String out = folder.resolve("out").toString();
        assertThat(Ran.of("run", "write-skew", "--no-report", "--out", out).code())
                .isEqualTo(Exit.OK);
        Ran ran = Ran.of("check", out, "--level", "serializable");
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ran.unwrapped()).contains("T1, alice: read alice → 1", "write skew (G2-item)");
        assertThat(Ran.of("check", out, "--variant", "locks", "--level", "serializable")
                        .code())
                .isEqualTo(Exit.OK);
    }

    @Test
    void answersMustBeThere() throws IOException {
        Ran ran = check(SKEW.replace(
                ", :value [[:r :x nil] [:w :y 1]]}\n{:process 1, :type :ok",
                "}\n{:process 1, :type :ok"));
        assertThat(ran.code()).isEqualTo(Exit.USAGE);
        assertThat(ran.err())
                .contains(":3:")
                .contains("expected a :value with what the transaction read");
    }

    @Test
    void abbreviatedLevelsAreSuggested() throws IOException {
        assertThat(check(SKEW, "--level", "SI").err())
                .contains("did you mean 'snapshot-isolation'?");
    }

    /**
     * In the words of Plume and AWDIT: the same write skew, and a session that forgets its own
     * write.
     */
    @Test
    void plumesTextIsJudgedWithoutTimes() throws IOException {
        Ran skew = check("r(1,0,0,0)\nw(2,1,0,0)\nr(2,0,1,1)\nw(1,2,1,1)\nw(1,3,2,-1)\n");
        assertThat(skew.code()).isEqualTo(Exit.NOT_MET);
        assertThat(skew.out())
                .contains("Plume's text, transactions on registers, 3 transactions of 3 processes")
                .contains("1 failed", "only the order of each session is known")
                .containsPattern("strong-snapshot-isolation +undecided")
                .contains("Strongest that held: strong-session-snapshot-isolation.")
                .contains("  line 3      T2, session 1: read key 2 → 0, write key 1=2");
        String forgets = "w(1,1,0,0)\nr(1,0,0,1)\n";
        assertThat(check(forgets, "--level", "read-atomic").code()).isEqualTo(Exit.OK);
        assertThat(check(forgets, "--level", "strong-session-read-atomic").code())
                .isEqualTo(Exit.NOT_MET);
        assertThat(check("w(1,1,0,0)\nr(1,1,0,1)\n").code()).isEqualTo(Exit.OK);
        String sorted = "w(1,5,0,0)\nw(2,5,1,1)\nr(1,5,1,2)\nw(1,6,2,3)\nw(2,6,3,4)\nr(1,6,3,5)\n";
        assertThat(check(sorted).code()).as("in the order of time").isEqualTo(Exit.OK);
    }

    @Test
    void whatIsNotPlumesTextIsNamedWithItsPlace() throws IOException {
        assertThat(check("w(1,1,0,0)\nx(1,0,0,1)\n").err())
                .contains("history:2:1: expected r(key,value,session,transaction)");
        assertThat(check("w(1,1,0,0)\nr(1,1,1,0)\n").err())
                .contains("history:2:1: transaction 0 belongs to session 0; expected the same");
        assertThat(check("w(1,1,0)\n").err()).contains("history:1:8: expected r(key");
        assertThat(check(SKEW, "--format", "plume").err()).contains("this is not Plume's text");
        assertThat(check("w(1,1,0,0)\n", "--initial", "1").err()).contains("expected no --initial");
    }

    /** Reads do not show which write of x came first, and neither can have. */
    @Test
    void bothOrdersOfTwoWritesAreRefuted() throws IOException {
        Ran ran = check("""
                w(1,1,0,0)
                w(2,1,0,0)
                w(1,2,1,1)
                w(3,1,1,1)
                r(2,1,2,2)
                r(1,2,2,2)
                r(3,1,3,3)
                r(1,1,3,3)
                w(7,1,4,4)
                r(7,1,5,5)
                """, "--level", "read-atomic");
        assertThat(ran.unwrapped())
                .contains(
                        "read skew (G-single): if write key 1=1 came before write key 1=2, T2 saw T1's write"
                                + " key 3=1 but missed its write key 1=2; so each has to come before the other. If it came"
                                + " after, T4 saw T3's write key 2=1 but missed its write key 1=1; so each has")
                .doesNotContain("7=1");
    }

    /**
     * Of two equal writes, reads show the last one. Two equal items of a list cannot be told apart.
     */
    @Test
    void aTransactionMayWriteAValueTwice() throws IOException {
        String twice = """
                {:process 0, :type :invoke, :f :txn, :value [[:w :x 1] [:w :x 1]]}
                {:process 0, :type :ok, :f :txn, :value [[:w :x 1] [:w :x 1]]}
                {:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
                {:process 1, :type :ok, :f :txn, :value [[:r :x 1] [:r :y nil]]}
                """;
        assertThat(check(twice).code()).isEqualTo(Exit.OK);
        Ran lists = check(twice.replace(":w", ":append").replace("[:r :x 1]", "[:r :x [1 1]]"));
        assertThat(lists.code()).isEqualTo(Exit.UNDECIDED);
        assertThat(lists.unwrapped())
                .contains(
                        "One transaction does the same more than once, append 1 to x, in line 1:");
    }

    @Test
    void aFirstValueIsKnownToRegistersOnly() throws IOException {
        assertThat(check(SKEW.replace(" nil]", " 10]"), "--initial", "10").unwrapped())
                .contains("T1, p0: read x → 10, write y=1", "write skew (G2-item)");
        assertThat(check(SKEW, "--initial", "10").unwrapped())
                .contains("read x → nil, but no transaction wrote that");
        String lists =
                SKEW.replace("[:w :y 1]", "[:append :y 1]").replace("[:w :x 2]", "[:append :x 2]");
        Ran ran = check(lists, "--initial", "[1]");
        assertThat(ran.code()).isEqualTo(Exit.USAGE);
        assertThat(ran.err()).contains("lists, which are empty at first; expected no --initial");
    }

    @Test
    void aRegisterMayHoldACollection() throws IOException {
        String own = """
                {:process 0, :type :invoke, :f :txn, :value [[:w :x [1 2]] [:r :x nil]]}
                {:process 0, :type :ok, :f :txn, :value [[:w :x [1 2]] [:r :x [1 2]]]}
                """;
        assertThat(check(own).code()).isEqualTo(Exit.OK);
        assertThat(check(own, "--model", "rw-register").code()).isEqualTo(Exit.OK);
    }

    @Test
    void theLevelThatIsAskedForDecides() throws IOException {
        assertThat(check(SKEW, "--level", "snapshot-isolation").code()).isEqualTo(Exit.OK);
        assertThat(check(SKEW, "--level", "serializable").code()).isEqualTo(Exit.NOT_MET);
        assertThat(check(SKEW, "--level", "causal").unwrapped())
                .contains("transactional-causal  holds");
        Ran misspelt = check(SKEW, "--level", "serialisable");
        assertThat(misspelt.code()).isEqualTo(Exit.USAGE);
        assertThat(misspelt.err()).contains("did you mean 'serializable'?");
        assertThat(check(SKEW, "--level", "linearizable").err())
                .contains("linearizable is a promise about single operations");
        Ran ofBanks = check(SKEW, "--level", "constant-total");
        assertThat(ofBanks.code()).isEqualTo(Exit.USAGE);
        assertThat(ofBanks.err())
                .contains(
                        "constant-total is a promise about banks", "has transactions on registers")
                .contains("expected one of strict-serializable,")
                .doesNotContain("no-overdraft");
        String single = "{:process 0, :type :invoke, :f :read, :value nil}";
        assertThat(check(single, "--level", "constant-total").err())
                .contains("is a promise about transactions, and", "has single operations");
        assertThat(check(SKEW, "--level", "serializable", "--json").out())
                .contains("\"transactions\" : {", "\"verdict\" : \"invalid\"");
    }

    /** Elle's own tests leave {@code :f} out, and other languages write JSON. */
    @Test
    void otherWaysToWriteTheSame() throws IOException {
        String told = check(SKEW).out();
        assertThat(check(SKEW.replace(":f :txn, ", "")).out()).isEqualTo(told);
        assertThat(check("[" + SKEW + "]").out()).isEqualTo(told);
        String json = SKEW.replaceAll(":(process|type|f|value) ", "\"$1\": ")
                .replaceAll(":(\\w+)", "\"$1\"")
                .replace(" nil", ", null")
                .replaceAll("\"([xy])\" (\\d)", "\"$1\", $2")
                .replaceAll("\"([rw])\" ", "\"$1\", ")
                .replace("] [", "], [");
        assertThat(check(json).out()).isEqualTo(told);
    }

    @Test
    void aLongForkIsFound() throws IOException {
        String fork = """
                {:process 0, :type :invoke, :f :write, :value [[:w 0 1]]}
                {:process 1, :type :invoke, :f :write, :value [[:w 1 1]]}
                {:process 2, :type :invoke, :f :read, :value [[:r 0 nil] [:r 1 nil]]}
                {:process 3, :type :invoke, :f :read, :value [[:r 1 nil] [:r 0 nil]]}
                {:process 0, :type :ok, :f :write, :value [[:w 0 1]]}
                {:process 1, :type :ok, :f :write, :value [[:w 1 1]]}
                {:process 2, :type :ok, :f :read, :value [[:r 0 1] [:r 1 nil]]}
                {:process 3, :type :ok, :f :read, :value [[:r 1 1] [:r 0 nil]]}
                """;
        assertThat(check(fork).unwrapped())
                .contains("prefix consistency violated: long fork (G-nonadjacent)")
                .contains("parallel-snapshot-isolation  holds");
    }

    @Test
    void aBankKeepsItsMoney() throws IOException {
        assertThat(check(BANK).code()).isEqualTo(Exit.OK);
        Ran wrong = check(BANK.replace("0 7", "0 10"));
        assertThat(wrong.code()).isEqualTo(Exit.NOT_MET);
        assertThat(wrong.unwrapped()).contains("The total is wrong: 20 in the first read");
        assertThat(check(BANK.replace("0 7, 1 13", "0 -7, 1 27")).unwrapped())
                .contains("no-overdraft violated: Account 0 held -7.");
        assertThat(check(BANK, "--level", "serializable").code()).isEqualTo(Exit.UNDECIDED);
        assertThat(check(BANK.replace("0 7", "0 10"), "--level", "serializable").code())
                .isEqualTo(Exit.NOT_MET);
    }

    @Test
    void balancesMayHaveManyDigits() throws IOException {
        String rich = BANK.replace("{0 10,", "{0 3000000000,").replace("{0 7,", "{0 2999999997,");
        assertThat(check(rich).code()).isEqualTo(Exit.OK);
        assertThat(check(rich.replace("{0 2999999997,", "{0 -9000000000,")).unwrapped())
                .contains("3000000010 in the first read of all accounts, and -8999999987")
                .contains("Account 0 held -9000000000.");
        String together = BANK.replace(
                        "{0 10, 1 10}", "{0 9223372036854775807, 1 9223372036854775807}")
                .replace("{0 7, 1 13}", "{0 9223372036854775806, 1 -9223372036854775808}");
        assertThat(check(together).unwrapped())
                .contains(
                        "18446744073709551614 in the first read of all accounts, and -2 in a later one");
    }

    @Test
    void theTotalOfTheBeginningCanBeStated() throws IOException {
        assertThat(check(BANK, "--initial", "10").code()).isEqualTo(Exit.OK);
        assertThat(check(BANK, "--initial", "11").unwrapped())
                .contains(
                        "20 in a read of all accounts, but 2 accounts began with 11 each; 2 of 2");
        assertThat(check(BANK, "--initial", "a").err()).contains("expected a whole number");
    }

    /** Jepsen's clients read all accounts. Dgraph's delete those without money. */
    @Test
    void anAccountMustNotVanishWithItsMoney() throws IOException {
        assertThat(check(BANK.replace("{0 7, 1 13}", "{0 20}")).code()).isEqualTo(Exit.OK);
        assertThat(check(BANK.replace("{0 7, 1 13}", "{0 7}")).unwrapped())
                .contains("and 7 in a later one without account 1;");
        assertThat(check(BANK.replace("{0 10, 1 10}", "{}")).unwrapped())
                .contains("and 0 in an earlier one without accounts 0, 1;", "p0 read no account");
        assertThat(check(BANK.replace("{0 7, 1 13}", "{0 20, 1 nil}")).unwrapped())
                .contains("constant-total violated: Account 1 had no balance.");
    }

    @Test
    void theFirstReadOfABankMayBeTheOddOne() throws IOException {
        String later = BANK.substring(BANK.lastIndexOf("{:process 0, :type :invoke"));
        assertThat(check(BANK.replace("{0 10,", "{0 12,") + later).unwrapped())
                .contains("22 in the first read of all accounts, but 20 in 2 of 3 reads.");
    }

    /** Each client sees an increment that the other one missed, and no client knows its result. */
    @Test
    void registersThatGrowAreSeenInOneOrder() throws IOException {
        String grows = """
                {:process 0, :type :invoke, :f :inc, :value 0}
                {:process 1, :type :invoke, :f :inc, :value 1}
                {:process 0, :type :ok, :f :inc, :value {}}
                {:process 1, :type :info, :f :inc, :value 1}
                {:process 2, :type :invoke, :f :read, :value {0 nil, 1 nil}}
                {:process 3, :type :invoke, :f :read, :value {0 nil, 1 nil}}
                {:process 2, :type :ok, :f :read, :value {0 1, 1 0}}
                {:process 3, :type :ok, :f :read, :value {0 0, 1 1}}
                """;
        Ran crossed = check(grows);
        assertThat(crossed.unwrapped())
                .contains(
                        "increments of registers that only grow, 4 transactions of 4 processes on 2"
                                + " objects; 1 of unknown outcome, 0 failed",
                        "prefix consistency violated: long fork");
        assertThat(crossed.code()).isEqualTo(Exit.NOT_MET);
        assertThat(check(grows.replace("{0 0, 1 1}", "{0 1, 1 1}")).code()).isEqualTo(Exit.OK);
    }

    /** Jepsen's test of TiDB reads -1 before the first increment, which makes a 0. */
    @Test
    void incrementsDoNotMakeAnyValue() throws IOException {
        String once = """
                {:process 0, :type :invoke, :f :read, :value {0 nil}}
                {:process 0, :type :ok, :f :read, :value {0 0}}
                {:process 0, :type :invoke, :f :inc, :value 0}
                {:process 0, :type :ok, :f :inc, :value {0 1}}
                {:process 0, :type :invoke, :f :read, :value {0 nil}}
                {:process 0, :type :ok, :f :read, :value {0 1}}
                """;
        String never = "read key 0 → 5, but no transaction wrote that";
        assertThat(check(once).code()).isEqualTo(Exit.OK);
        assertThat(check(once.replace(":read, :value {0 1}", ":read, :value {0 5}"))
                        .unwrapped())
                .contains(never);
        assertThat(check(once.replace("{0 1}", "{0 5}").replace("{0 5}}\n{", "{}}\n{"))
                        .unwrapped())
                .contains(never);
        String missing = once.replace("{0 0}", "{0 -1}").replace("{0 1}", "{0 0}");
        assertThat(check(missing).code()).isEqualTo(Exit.OK);
        assertThat(check(missing.replaceAll("\\{0 0}}$", "{0 1}}")).code()).isEqualTo(Exit.NOT_MET);
        assertThat(check(once.replace("{0 0}", "{0 4}").replace("{0 1}", "{0 5}"), "--initial", "4")
                        .code())
                .isEqualTo(Exit.OK);
    }

    @Test
    void aRowOfAnAbortedWriteIsADirtyRead() throws IOException {
        String dirty = """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 0, :type :fail, :f :write, :value 1}
                {:process 1, :type :ok, :f :read, :value (1 1 1)}
                """;
        Ran ran = check(dirty);
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ran.unwrapped()).contains("read-committed violated: aborted read (G1a)");
        assertThat(check(dirty.replace(":fail", ":ok")).code()).isEqualTo(Exit.OK);
    }

    /**
     * Jepsen's test of G2: each transaction looks for both rows, and adds its own if there is none.
     */
    @Test
    void onlyOneRowOfAPairIsInserted() throws IOException {
        String both = """
                {:process 0, :type :invoke, :f :insert, :value [7 [1 nil]]}
                {:process 1, :type :invoke, :f :insert, :value [7 [nil 2]]}
                {:process 0, :type :ok, :f :insert, :value [7 [1 nil]]}
                {:process 1, :type :ok, :f :insert, :value [7 [nil 2]]}
                """;
        Ran ran = check(both);
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(ran.out())
                .contains("inserts of one row of a pair", "\nserializability violated: ")
                .containsPattern("repeatable-read +holds");
        assertThat(check(both.replace("1, :type :ok", "1, :type :fail")).code()).isEqualTo(Exit.OK);
        assertThat(check(both.replace("[nil 2]", "[3 2]")).err())
                .contains("history:2:48: found [7 [3 2]]; expected [key [id nil]]");
    }

    @Test
    void mistakesHaveAPlace() throws IOException {
        assertThat(check(SKEW.replaceFirst("\\[:w :y 1\\]", "[:wrote :y 1]")).err())
                .contains("history:1:58: found [:wrote :y 1]; expected [:r key value]");
        assertThat(check(SKEW.replace("[:w :y 1]", "[:w :y 1 2]")).err())
                .contains("history:1:58: found [:w :y 1 2]; expected [:r key value]");
        assertThat(check(SKEW.replace(
                                ":ok, :f :txn, :value [[:r :x nil]",
                                ":ok, :f :txn, :value [[:r :x 1 7]"))
                        .err())
                .contains("history:3:42: found [:r :x 1 7]; expected [:r key value]");
        assertThat(check(SKEW.replace("1, :type :ok", "7, :type :ok")).err())
                .contains("history:4:1: process 7 ends with :ok what it did not begin");
        assertThat(check(SKEW, "--model", "register").err())
                .contains("expected a single operation here");
    }

    @Test
    void theModelThatIsAskedForIsJudged() throws IOException {
        assertThat(check(BANK, "--model", "list-append").err())
                .contains("history:3:32: :transfer is a transfer between accounts");
        assertThat(check(BANK, "--model", "monotonic").err())
                .contains("history:3:32: unknown :f :transfer; expected one of read, inc");
        assertThat(check(SKEW, "--model", "list-append").err())
                .contains("found :w; expected :append, since --model list-append was given");
        String rows = """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value []}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value [1 2]}
                """;
        assertThat(check(rows).unwrapped()).contains("register, 3 operations");
        assertThat(check(rows, "--model", "dirty-reads").unwrapped())
                .contains(
                        "3 transactions of 2 processes on 2 objects", "no transaction wrote that");
    }

    /** Equal balances look like the rows of a test of dirty reads. */
    @Test
    void balancesMayBeInAVector() throws IOException {
        String vectors = BANK.replace("{0 10, 1 10}", "[10 10]").replace("{0 7, 1 13}", "[7 13]");
        assertThat(check(vectors).out()).isEqualTo(check(BANK).out());
        assertThat(check(vectors.replace("[7 13]", "[7 14]")).unwrapped())
                .contains("0: 7, 1: 14; in all 21");
    }

    @Test
    void transactionsAmongSingleOperationsAreRefused() throws IOException {
        String add = "{:process 7, :type :invoke, :f :add, :value 3}\n";
        assertThat(check(add + SKEW).err().lines())
                .singleElement()
                .asString()
                .contains(":2:", "single operation here, since line 1 has a :add without");
    }

    /** Lists that are appended to by single operations have the same name. */
    @Test
    void singleAppendsAreNoTransactions() throws IOException {
        String appends = """
                {:process 0, :type :invoke, :f :append, :value 1}
                {:process 0, :type :ok, :f :append, :value 1}
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value [1]}
                """;
        assertThat(check(appends, "--model", "list-append").unwrapped()).contains("linearizable");
    }

    /** Of a value that two transactions wrote no read says which one it saw. */
    @Test
    void whatCannotBeDecidedSaysWhy() throws IOException {
        String read = "{:process 2, :type %s, :f :txn, :value [[:r :y 1] [:r :x nil]]}\n";
        Ran ran = check(SKEW.replace("[:w :x 2]", "[:w :y 1]")
                + read.formatted(":invoke")
                + read.formatted(":ok"));
        assertThat(ran.code()).isEqualTo(Exit.UNDECIDED);
        assertThat(ran.unwrapped())
                .contains("Two transactions write y=1, in lines 1 and 2: a read");
    }

    @Test
    void itPrintsTheVerdictTheMapAndTheProof() throws IOException {
        Ran ran = check("""
                {:process 0, :type :invoke, :f :txn, :value [[:r :ann nil] [:w :bob "off"]]}
                {:process 1, :type :invoke, :f :txn, :value [[:r :bob nil] [:w :ann "off"]]}
                {:process 0, :type :ok,     :f :txn, :value [[:r :ann nil] [:w :bob "off"]]}
                {:process 1, :type :ok,     :f :txn, :value [[:r :bob nil] [:w :ann "off"]]}
                """);
        assertThat(ran.out().replace(folder + "/history", "skew.edn")).isEqualTo("""
                Invalid: strict serializability is violated.
                skew.edn:
                  as Jepsen writes it, transactions on registers, 2 transactions of 2 processes
                  on 2 objects; 0 of unknown outcome, 0 failed

                  strict-serializable                      violated
                  ├─ strong-session-serializable           violated
                  │  ├─ serializable                       violated
                  │  │  ├─ repeatable-read                 violated
                  │  │  │  ├─ cursor-stability             holds
                  │  │  │  │  └─ read-committed            holds
                  │  │  │  │     └─ read-uncommitted       holds
                  │  │  │  └─ monotonic-atomic-view        holds
                  │  │  └─ snapshot-isolation              holds
                  │  │     ├─ parallel-snapshot-isolation  holds
                  │  │     │  └─ transactional-causal      holds
                  │  │     │     └─ read-atomic            holds
                  │  │     └─ prefix                       holds
                  │  └─ strong-session-snapshot-isolation  holds
                  └─ strong-snapshot-isolation             holds

                Strongest that held: strong-snapshot-isolation.

                repeatable-read violated: write skew (G2-item): T1 missed T2's write ann="off",
                and T2 missed T1's write bob="off"; so each has to come before the other.
                  line 3      T1, p0: read ann → nil, write bob="off"
                  line 4      T2, p1: read bob → nil, write ann="off"

                strict serializability, strong session serializability, serializability
                violated, too, since each implies repeatable-read.
                """);
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
    }
}
