package dev.minos.scenario.internal.generate;

import java.util.List;

/** The numbers that tune a search. Weights of faults stand in their own tables, such as {@link FaultFamily}. */
public interface SearchParameters {
    /** Shares are relative claims to time, of strategies and of kinds of cluster. Whole numbers are ratios. */
    interface Share {
        int FAULTS_PER_CHECK = 3;
        int CLUSTER_LIFE_PER_START = 8;
        int LEAST_RATE_PER_PROCESSOR = 200;
        double LEAST_LOAD = 0.25;
        double LEAST = 0.01;
        double BYSTANDER_UNTRIED = 0.05;
        double CHAINS = 1.3;
        double CHAINS_WITHOUT_LEADER = 0.25;
        double OTHER_SIZES = 0.12;
        double DISKS_OR_CLOCKS = 0.25;
        double PACKETS = 0.15;
        double COMBINATIONS_BESIDE_CHAINS = 0.1;
        double COMBINATIONS = 0.3;
        double CONTENTION_AT_PRIMARY = 0.4;
        double CONTENTION = 0.18;
        double EXTREMES_BESIDE_CHAINS = 0.2;
        double EXTREMES = 0.42;
        double MOST_CONTENTION = 0.8;
        double CONTENTION_GROWTH = 1.3;
        double LAG_UNTRIED = 0.2;
        double LAG = 0.02;
        double MOST_FIRST_LAG = 1.5;
        double OPERATIONS_UNTRIED = 0.2;
        double OPERATIONS_BESIDE_CHAINS = 0.07;
        double OPERATIONS = 0.15;
        double OUTAGES_UNTRIED = 0.7;
        double OUTAGES_BESIDE_CHAINS = 0.22;
        double OUTAGES = 0.5;
        double UNTRIED_FAULTS = 0.45;
        double UNMET_PAIRS = 0.3;
        double UPGRADES = 0.45;
        int BUDGET_PER_COST = 2;
        int MISSES_PER_STEP = 3;
        double SINGLE_NODES = 0.08;
        double CRASH_POINTS_BESIDE_CHAINS = 0.3;
        double CRASH_POINTS = 0.45;
        double DISK_ERRORS_BESIDE_CHAINS = 0.15;
        double DISK_ERRORS = 0.45;
        double LEAST_MAJOR_FAULT = 0.5;
    }

    /** Chances are probabilities. An episode picks one from a list, and keeps it for all its steps. */
    interface Chance {
        double STRIKE_LEADER = 0.9;
        List<Double> STRIKE_NEW_LEADER = List.of(0.4, 0.9);
        List<Double> ISOLATION = List.of(0.9, 0.4);
        List<Double> RESTART_IN_CHAIN = List.of(0.15, 0.5);
        List<Double> CONTEST = List.of(0.03, 0.35);
        double HASTE_IF_RELAXED = 0.15;
        List<Double> HASTE_IF_SLOW = List.of(0.9, 0.6);
        List<Double> HASTE = List.of(0.3, 0.6);
        double DEAFEN_CANDIDATE = 0.5;
        double STRIKE_CONTESTER = 0.7;
        double SAME_NODE_IN_CHAIN = 0.4;
        double STRIKE_VOTER = 0.8;
        double CUT_OFF_PAIR = 0.7;
        double SLOW_CONTESTER = 0.3;
        double RESTART_VOTER = 0.6;
        double CLOCK_JUMP = 0.6;
        double CLOCK_OF_ABSENT = 0.8;
        double IGNORE_ELECTION = 0.08;
        double INTERRUPT_REPAIR = 0.4;
        double REPAIR_AT_WRITE = 0.8;
        double AWAIT_RESTART = 0.5;
        double AWAIT_LEADER = 0.75;
        double AT_FIRST_COMMIT = 0.4;
        double CANDIDATE_IF_SLOW = 0.12;
        double CANDIDATE = 0.03;
        double BEFORE_FIRST_ENTRY = 0.7;
        double BACKGROUND = 0.35;
        double SAME_FAMILY = 0.25;
        double NODE_OF_EVENT = 0.6;
        double NEXT_AT_LEADER = 0.45;
        double SAME_NODE = 0.25;
        double RIGHT_AT_EVENT = 0.5;
        double ALL_SERVICES = 0.5;
        double CLOSING_RESTART = 0.3;
        double OPERATION_AT_LEADER = 0.5;
        double FAULT_BEFORE_OPERATION = 0.3;
        double FAULT_AT_OTHER_NODE = 0.3;
        double ONLY_MAIN_WORKLOADS = 0.8;
        double UPGRADE_DURING_FAULT = 0.5;

        double STRICT_DISK = 0.6;
        double CRASH_ONE_NODE = 0.4;
        double DEPEND_ON_DAMAGED = 0.3;
        double OPERATION_AGAIN = 0.5;
        double SECOND_OPERATION = 0.2;
        double ERROR_AT_ALL_NODES = 0.5;
    }

    /** Each option of a list is drawn this many times as often as the one before it. */
    interface Decay {
        double RARE = 0.07;
        double STRONG = 0.25;
        double CLEAR = 0.4;
        double HALF = 0.5;
        double MILD = 0.6;
        double SLIGHT = 0.75;
    }

    /** These times bound the profile and the cost of an episode. */
    interface Millis {
        long USUAL_FAILOVER = 1_200;
        long LEAST_FAILOVER = 400;
        long LEAST_ELECTION = 100;
        long LEAST_MARGIN = 250;
        long MOST_MARGIN = 3_000;
        long MOST_SLACK = 2_000;
        long PATIENT_CLIENT = 1_000;
        long USUAL_RECOVERY = 3_000;
        long FREE_RESTART = 600;
        long START_CPU_AT_LEAST_RATE = 1_500;
        long MOST_FAULT_TIME = 40_000;
        long LEAST_CLUSTER_LIFE = 10_000;
        long MOST_CHAIN_DELAY = 80;
        long TCP_BACKOFF = 3_000;
        long LONGEST_CHAIN = 90_000;
        long WRITE = 5;
        long LEAST_BUDGET = 8_000;
        long BUDGET_PER_OPERATION = 3_000;
        long FILE_STEP_WAIT = 1_500;

        /** A step that the load brings this often is likely to come while it is awaited under a heavier load. */
        long LIKELY_STEP_INTERVAL = 20_000;
    }
}
