package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.histories.file.HistoryFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Event n of the nemesis happens at second n. */
class NemesisTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            :start nil; :start [:isolated {"a" #{"b" "c"} "b" #{"a"} "c" #{"a"}}]; :stop nil; :stop :network-healed => partition a | b c 1-4
            :start nil; :start "Cut off {:a #{:b}, :b #{:a}}"; :stop nil; :stop "fully connected" => partition a | b 1-4
            :start-partition :one; :start-partition [:isolated {"a" #{"c"}}] => partition a cut from c 1-
            :kill :one; :kill {"a" ""}; :start :all; :start {"a" :started "b" :already-running} => kill a 1-4
            :start :all; :pause ["a"]; :kill ["b"]; :resume :all; :start :all => pause a 2-4; kill b 3-5
            :kill "a"; :kill "b"; :start "b"; :start "a" => kill a 1-4; kill b 2-3
            :start nil; :start {"a" [:paused "db"]}; :stop nil; :stop {"a" [:resumed "db"]} => pause a 1-4
            :start nil; :start :no-target; :stop nil; :stop :not-started => ''
            :stop nil; :start nil; :stop nil => fault 2-3
            :start-crash "a"; :stop-crash "a" => crash a 1-2
            :stop-node "a"; :start-node "a"; :kill-node "b"; :restart-node "b" => stop node a 1-2; kill node b 3-4
            :start-partition-ring nil; :kill "a"; :heal nil => partition ring 1-3; kill a 2-
            :check-clock-offsets nil; :bump-clock {"a" 5}; :reset-clock ["a"]; :grow "d" => bump clock a 2-3; grow d 4-4
            :isolate-then-rejoin nil; :isolate-then-rejoin "done" => isolate then rejoin done 1-2
            :isolate-then-rejoin nil; :isolate-then-rejoin nil; :heal nil => isolate then rejoin 1-2
            :split-briefly nil; :split-briefly nil; :start-partition nil; :stop-partition nil; :heal nil => split briefly 1-2; partition 3-4
            :crash-leader nil; :crash-leader nil; :skew-clock nil; :skew-clock nil => crash leader 1-2; skew clock 3-4
            :pause-and-resume "a"; :pause-and-resume "a"; :stop-then-start "b"; :stop-then-start "b" => pause and resume a 1-2; stop then start b 3-4
            :kill "a"; :kill-restart "b"; :kill-restart "b" => kill a 1-; kill restart b 2-3
            :pause "a"; :pause "a"; :strobe-clock "b"; :strobe-clock "b" => pause a 1-; strobe clock b 3-
            :isolate "a"; :isolate "a"; :heal nil; :isolate "b" => isolate a 1-3; isolate b 4-
            :kill-node "a"; :kill-node "b"; :restart-node "a" => kill node a 1-3; kill node b 2-
            :fault-began "crash a"; :fault-began "crash b"; :fault-ended "crash a" => crash a 1-3; crash b 2-
            """)
    void faultsBeginAndEnd(String events, String faults) throws Exception {
        StringBuilder text =
                new StringBuilder("{:process 0 :type :invoke :f :write :value 1 :time 0}\n");
        List<String> all = Pattern.compile("; ").splitAsStream(events).toList();
        for (int i = 0; i < all.size(); i++) {
            text.append("{:process :nemesis :type :info :time %s :f %s}\n"
                    .formatted(SimTime.seconds(i + 1), all.get(i).replaceFirst(" ", " :value ")));
        }
        text.append("{:process 0 :type :ok :f :write :value 1 :time 9000000000}\n");

        ReadHistory read = HistoryFile.read(
                Files.writeString(folder.resolve("h"), text), HistoryFile.As.IT_SAYS);

        assertThat(read.faults().stream()
                        .map(one -> one.what() + " " + one.atNanos() / SimTime.SECOND + "-"
                                + (one.untilNanos() == SimTime.NEVER
                                        ? ""
                                        : one.untilNanos() / SimTime.SECOND))
                        .collect(Collectors.joining("; ")))
                .isEqualTo(faults);
    }
}
