package dev.minos.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** A few tiny histories. Checking them loads the classes of {@code minos check} for the launcher's class archives. */
public final class SampleHistories {
    private static final String STALE_READ = """
            {"type":"invoke","process":0,"f":"write","key":"k","value":1}
            {"type":"ok","process":0,"f":"write","key":"k","value":1}
            {"type":"invoke","process":0,"f":"read","key":"k"}
            {"type":"ok","process":0,"f":"read","key":"k","value":null}
            """;

    /** A value is written twice, which takes the search. */
    private static final String REPEATED_VALUES = """
            INFO  jepsen.util - 0 :invoke :write 1
            INFO  jepsen.util - 1 :invoke :cas [1 2]
            INFO  jepsen.util - 2 :invoke :write 1
            INFO  jepsen.util - 0 :ok :write 1
            INFO  jepsen.util - 1 :ok :cas [1 2]
            INFO  jepsen.util - 2 :info :write :timed-out
            INFO  jepsen.util - 0 :invoke :read nil
            INFO  jepsen.util - 0 :ok :read 1
            INFO  jepsen.util - 0 :invoke :read nil
            INFO  jepsen.util - 0 :ok :read LAST
            """;

    /** Failures and timeouts. With enough of them before a violation, it is minimized step by step and hints are tried. */
    private static final String UNDER_FAULTS = """
            INFO  jepsen.util - 0 :invoke :write 3
            INFO  jepsen.util - 1 :invoke :cas [4 3]
            INFO  jepsen.util - CRASHED :invoke :cas [3 4]
            INFO  jepsen.util - 0 :ok :write 3
            INFO  jepsen.util - 1 :fail :cas [4 3]
            INFO  jepsen.util - CRASHED :info :cas :timed-out
            INFO  jepsen.util - 0 :invoke :read nil
            INFO  jepsen.util - 0 :ok :read 4
            INFO  jepsen.util - 1 :invoke :read nil
            INFO  jepsen.util - 1 :fail :read :timed-out
            """;

    private static final String LOST_APPEND = """
            {:process 0, :type :invoke, :f :append, :key "0", :value "x"}
            {:process 0, :type :ok, :f :append, :key "0", :value "x"}
            {:process 0, :type :invoke, :f :get, :key "0", :value nil}
            {:process 0, :type :ok, :f :get, :key "0", :value ""}
            """;

    private static final String WRITE_SKEW = """
            {:type :ok, :value [[:r 1 []] [:append 2 1]]}
            {:type :ok, :value [[:r 2 []] [:append 1 1]]}
            {:type :ok, :value [[:r 1 [1]] [:r 2 [1]]]}
            """;

    private static final String BLIND_WRITES = """
            [{"type":"ok","value":[["w",1,1]]},
             {"type":"ok","value":[["w",1,2]]},
             {"type":"ok","value":[["r",1,1]]}]
            """;

    private static final String ROWS = """
            client,op,key,expected,value,output,start,end,status
            0,write,a,,1,,0,30,ok
            1,cas,a,1,2,true,10,40,ok
            2,write,a,,1,,20,,info
            0,cas,a,2,3,false,50,60,ok
            1,read,a,,,1,70,80,ok
            0,write,b,,1,,70,80,ok
            0,read,c,,,,90,100,ok
            """;

    private SampleHistories() {}

    /** Creates the directory, and returns it. */
    public static Path writeTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        StringBuilder faults = new StringBuilder();
        for (int process = 10; process < 30; process++) {
            faults.append(UNDER_FAULTS.replace("CRASHED", String.valueOf(process)));
        }
        List<String> texts = List.of(
                STALE_READ,
                STALE_READ.replace("null", "1"),
                REPEATED_VALUES.replace("LAST", "1"),
                REPEATED_VALUES.replace("LAST", "2"),
                REPEATED_VALUES.replace(":ok :read LAST", ":fail :read :timed-out"),
                LOST_APPEND,
                WRITE_SKEW,
                BLIND_WRITES,
                faults + REPEATED_VALUES.replace("LAST", "3"),
                faults + REPEATED_VALUES.replace("LAST", "nil"),
                ROWS);
        for (int i = 0; i < texts.size(); i++) {
            Files.writeString(directory.resolve(i + ".log"), texts.get(i));
        }
        return directory;
    }

    /**
     * Writes a history of random operations on a few values, whose violations need the rarer explanations, and returns
     * the directory.
     */
    public static Path writeRandomTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        Random random = new Random(1);
        for (int file = 0; file < 100; file++) {
            StringBuilder text = new StringBuilder();
            Deque<String> completions = new ArrayDeque<>();
            for (int process = 0; process < 25; process++) {
                int value = random.nextInt(3);
                String operation = List.of(
                                " :write " + value, " :read " + value, " :cas [" + value + " " + (value + 1) % 3 + "]")
                        .get(process < 3 ? 0 : random.nextInt(3));
                String prefix = "INFO  jepsen.util - " + process;
                text.append(prefix + " :invoke" + operation + "\n");
                completions.add(prefix + (random.nextInt(6) == 0 ? " :info" : " :ok") + operation + "\n");
                while (completions.size() > random.nextInt(5)) {
                    text.append(completions.remove());
                }
            }
            Files.writeString(directory.resolve(file + ".log"), text + String.join("", completions));
        }
        return directory;
    }
}
