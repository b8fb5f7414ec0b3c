package dev.minos.search.generate;

import java.util.List;

/** The numbers that tune a search. Weights of faults stand in their own tables, such as {@link FaultFamily}. */
public interface SearchParameters {
    /**
     * Shares are relative claims to time, of strategies and of kinds of cluster. Whole numbers are ratios. A name with
     * BESIDE_CHAINS applies to a store with elections, and one with UNTRIED while the strategy has something new to try.
     */
    interface Share {

        /** The time of an episode's faults, in times of its warm-up and final check. */
        int FAULTS_PER_CHECK = 3;

        /** How long a cluster is kept, in times of its start. */
        int CLUSTER_LIFE_PER_START = 8;

        /** The least length of a turn of a strategy with clusters of its own, in the same unit. */
        int OWN_TURN_PER_START = 4;

        /** Requests per second, for a store whose start takes much processor time. */
        int LEAST_RATE_PER_PROCESSOR = 200;

        /** The part of the request rate that remains after repeated overloads. */
        double LEAST_LOAD = 0.25;

        /** The share of a strategy that has little left to find. */
        double LEAST = 0.01;

        double WALK = 1.2;
        /** A heavy store gets no chains, and the other strategies mostly wait for its restarts. */
        double WALK_OF_HEAVY_STORE = 8;

        double WALK_WITHOUT_ELECTIONS = 0.3;

        double CHAINS = 1.3;
        double CHAINS_WITHOUT_LEADER = 0.25;

        /** The weights of such clusters, where one of the usual size with no equipment has 1. */
        double OTHER_SIZES = 0.12;

        double DISKS_OR_CLOCKS = 0.25;
        double PACKETS = 0.15;

        /** The share of contention for transactions at a primary that is never replaced. */
        double CONTENTION_AT_PRIMARY = 0.4;

        double CONTENTION = 0.18;

        /** Contention gets these too, until it has tried the extremes of clients and data. */
        double EXTREMES_BESIDE_CHAINS = 0.2;

        double EXTREMES = 0.42;
        double MOST_CONTENTION = 0.8;

        /** Each episode of races multiplies the share of contention by this. */
        double CONTENTION_GROWTH = 1.3;

        double LAG_UNTRIED = 0.2;
        double LAG = 0.02;

        /**
         * The share of lags while no lag has been long enough for a snapshot, which no other strategy then makes the
         * store send.
         */
        double LAG_GROWING = 0.8;

        double OPERATIONS_UNTRIED = 0.2;
        double OPERATIONS_BESIDE_CHAINS = 0.07;
        double OPERATIONS = 0.15;
        double OUTAGES_UNTRIED = 0.7;
        double OUTAGES_BESIDE_CHAINS = 0.22;
        double OUTAGES = 0.5;

        /** The share of single faults, while some kind has not run. */
        double UNTRIED_FAULTS = 0.65;

        /** The share of single faults, while some workload has not met some family. */
        double UNMET_PAIRS = 0.3;

        double UPGRADES = 0.45;

        /** A crash point is given up after it was awaited in vain so often in a row. */
        int MISSES_PER_STEP = 2;

        /** The part of the time outside the sweep that goes to single nodes. */
        double SINGLE_NODES = 0.08;

        double CRASH_POINTS_BESIDE_CHAINS = 0.3;
        double CRASH_POINTS = 0.45;
        double CRASH_POINTS_OF_ONE_NODE = 0.2;
        double SWEEP_UNTRIED_BESIDE_CLUSTERS = 0.4;
        double SWEEP_BESIDE_CLUSTERS = 0.15;
        double SWEEP_UNTRIED = 4;
        double SWEEP = 1;

        /** The most time for episodes without faults, as a part of the time for those with faults. */
        double MOST_WITHOUT_FAULTS = 0.5;

        double DISK_ERRORS_BESIDE_CHAINS = 0.15;
        double DISK_ERRORS = 0.45;
        double DISK_ERRORS_OF_ONE_NODE = 0.3;

        /**
         * The share of disk errors in a store with one node. It exceeds that of the sweep, so that even a short search
         * has a full disk.
         */
        double DISK_ERRORS_UNTRIED = 5;

        /** Single faults treat a form of less weight as a minor one. */
        double LEAST_MAJOR_FAULT = 0.5;
    }

    /** Chances are probabilities. An episode picks one from a list, and keeps it for all its steps. */
    interface Chance {

        /** A fault of a chain hits the established leader, and not another node. */
        double STRIKE_LEADER = 0.9;

        /**
         * The probabilities with which a fault of a chain hits a leader that has just been elected, and not another
         * node.
         */
        List<Double> STRIKE_NEW_LEADER = List.of(0.4, 0.9);

        /** A chain removes a node by isolating it. */
        List<Double> ISOLATION = List.of(0.9, 0.4);

        List<Double> RESTART_IN_CHAIN = List.of(0.15, 0.5);

        /** A chain makes two nodes stand in one election. */
        List<Double> CONTEST = List.of(0.03, 0.35);

        /** Haste is a strike before a new leader has settled. Relaxed clusters have longer timeouts, slow ones slow links. */
        double HASTE_IF_RELAXED = 0.15;

        List<Double> HASTE_IF_SLOW = List.of(0.9, 0.6);
        List<Double> HASTE = List.of(0.3, 0.6);

        /** A candidate still sends, but hears no response. */
        double DEAFEN_CANDIDATE = 0.5;

        /** The fault after a contest hits the second candidate. */
        double STRIKE_CONTESTER = 0.7;

        /** While roles are unknown, a fault hits the node of the last event. */
        double SAME_NODE_IN_CHAIN = 0.4;

        /** A fault that spares the new leader hits the node that voted for it. */
        double STRIKE_VOTER = 0.8;

        /** In a cluster of five nodes, two are cut off together. */
        double CUT_OFF_PAIR = 0.7;

        /** The links to a candidate are slowed, and not cut. */
        double SLOW_CONTESTER = 0.3;

        double RESTART_VOTER = 0.6;
        double CLOCK_JUMP = 0.6;

        /** A clock jumps at the node that is away. */
        double CLOCK_OF_ABSENT = 0.8;

        /** The next fault comes at a random time, although an election is due. */
        double IGNORE_ELECTION = 0.08;

        /** The next fault strikes while the leader repairs the log of a node that has returned. */
        double INTERRUPT_REPAIR = 0.4;

        /** A fault that interrupts the repair of a log waits for an acknowledged write. */
        double REPAIR_AT_WRITE = 0.8;

        double AWAIT_RESTART = 0.5;
        double AWAIT_LEADER = 0.75;

        /** A hasty fault strikes when the new leader first commits. */
        double AT_FIRST_COMMIT = 0.4;

        /** A fault strikes a candidate before it has won, with and without slow links. */
        double CANDIDATE_IF_SLOW = 0.12;

        double CANDIDATE = 0.03;

        /** A fault strikes a new leader at once. */
        double BEFORE_FIRST_ENTRY = 0.7;

        /** An episode ends with a crash of all nodes although no fault needs that. */
        double CLOSING_RESTART = 0.3;

        double OPERATION_AT_LEADER = 0.5;
        double FAULT_BEFORE_OPERATION = 0.3;
        double FAULT_AT_OTHER_NODE = 0.3;

        /** An episode has only registers and transactions, once the other workloads have met its faults. */
        double ONLY_MAIN_WORKLOADS = 0.8;

        double UPGRADE_DURING_FAULT = 0.5;

        double STRICT_DISK = 0.6;
        double CRASH_ONE_NODE = 0.4;

        /** After a crash point, the struck node is left with the only current copy. */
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

    /** The times that bound the profile and the cost of an episode. */
    interface Millis {
        long USUAL_FAILOVER = 1_200;
        long LEAST_FAILOVER = 400;
        long LEAST_ELECTION = 100;

        /** The margin and the slack are those of {@link StoreProfile}. */
        long LEAST_MARGIN = 250;

        long MOST_MARGIN = 3_000;
        long MOST_SLACK = 2_000;

        /** The timeout of clients that a shorter one has left unserved. */
        long PATIENT_CLIENT = 1_000;

        /** Strategies that crash all nodes get less time if a restart takes longer. */
        long USUAL_RECOVERY = 3_000;

        /** Choices that need a restart get rarer if one takes longer. */
        long FREE_RESTART = 600;

        /** A store whose start takes this much processor time is heavy, and gets the least request rate. */
        long START_CPU_AT_LEAST_RATE = 1_500;

        /** A fault under which the store must serve, and does not, outlasts the time that it has for that by this much. */
        long BEYOND_A_STALL = 1_000;

        /** A heavy store's clients wait at least this long under elections, because its nodes answer slowly until they are warm. */
        long LEAST_HEAVY_TIMEOUT = 500;

        long MOST_FAULT_TIME = 40_000;
        long LEAST_CLUSTER_LIFE = 10_000;

        /** The longest delay of the slow links under a chain. */
        long MOST_CHAIN_DELAY = 80;

        /** After lost packets, a connection may stay silent for this long. */
        long TCP_BACKOFF = 3_000;

        long LONGEST_CHAIN = 90_000;

        /** The assumed time of each write that a fault waits for. */
        long WRITE = 5;

        long FILE_STEP_WAIT = 1_500;
    }
}
