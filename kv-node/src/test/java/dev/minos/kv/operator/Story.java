package dev.minos.kv.operator;

import dev.minos.kv.operator.Machine.Flags;
import dev.minos.kv.operator.Operator.Loss;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Short sequences of actions with random targets. A disaster needs up to ten actions in the right order, which independent
 * draws would hardly ever produce. A story begins with three members that serve, and asserts nothing itself.
 */
enum Story {
    /** A member is replaced under its id, and its old disk returns while the holders of the latest writes are down. */
    OLD_DISK_RETURNS {
        @Override
        void play(Operator operator, Random random) throws IOException {
            List<String> ids = shuffled(operator.members(), random);
            String replaced = ids.get(0);
            String behind = ids.get(1);
            operator.save(replaced);
            operator.wipe(replaced);
            operator.remove(replaced);
            operator.join(replaced);
            if (random.nextBoolean()) {
                operator.cutOff(behind);
            } else {
                operator.stop(behind);
            }
            operator.stop(ids.get(2));
            operator.putBack(replaced);
            operator.start(behind);
            operator.start(replaced);
        }
    },

    /** Two members return from snapshots of their volumes and take writes, and then the third starts. */
    MAJORITY_IS_REVERTED {
        @Override
        void play(Operator operator, Random random) {
            List<String> ids = shuffled(operator.members(), random);
            List<String> reverted = ids.subList(0, 2);
            reverted.forEach(operator::save);
            operator.write(10 + random.nextInt(20));
            reverted.forEach(operator::stop);
            operator.stop(ids.get(2));
            reverted.forEach(operator::putBack);
            reverted.forEach(operator::start);
            // The new history is shorter than the forgotten one, or longer.
            operator.writeAfterForgetting(pick(List.of(1, 40), random));
            operator.start(ids.get(2));
            operator.writeAfterForgetting(40);
        }
    },

    /** All nodes stop, and the first to start is a founder that has lost files, but not their directories. */
    FOUNDER_LOSES_FILES {
        @Override
        void play(Operator operator, Random random) throws IOException {
            shuffled(operator.members(), random).forEach(operator::stop);
            Loss loss = pick(List.of(Loss.FILES_OF_A_GROUP, Loss.FILES_OF_ALL_GROUPS), random);
            operator.loseFiles("n1", loss, random.nextInt(1000));
            operator.start("n1");
        }
    },

    /** The founder starts on an empty disk, beside its cluster or before it. */
    FOUNDER_IS_WIPED {
        @Override
        void play(Operator operator, Random random) throws IOException {
            operator.wipe("n1");
            operator.start("n1");
            operator.wipe("n1");
            String second = pick(List.of("n2", "n3"), random);
            operator.stop(second);
            operator.start("n1");
            operator.start(second);
        }
    },

    /** The founder returns from a copy of the time when it was the only member. */
    FOUNDER_IS_REVERTED {
        @Override
        void play(Operator operator, Random random) {
            operator.putBack("n1");
            operator.start("n1");
            operator.writeAfterForgetting(1 + random.nextInt(20));
        }
    },

    /** Two members are wiped. The survivor's backup is restored on one node, which then loses a group. */
    ONLY_NODE_LOSES_FILES {
        @Override
        void play(Operator operator, Random random) throws IOException {
            operator.write(1 + random.nextInt(20));
            for (String id : shuffled(operator.members(), random).subList(0, 2)) {
                operator.wipe(id);
            }
            operator.backUpSurvivor();
            operator.found(Flags.ALONE);
            operator.loseFiles("n1", pick(GROUP_LOSSES.subList(0, 2), random), random.nextInt(1000));
            operator.start("n1");
        }
    },

    /** One member is cut off, is copied, is put back to an older copy, loses its volume, and gets a backup instead. The others are never harmed. */
    ONE_MEMBER_IS_MISHANDLED {
        @Override
        void play(Operator operator, Random random) throws IOException {
            String id = pick(operator.members(), random);
            operator.cutOff(id);
            operator.heal();
            operator.startCopy(id);
            operator.move(id);
            operator.save(id);
            operator.write(1 + random.nextInt(20));
            operator.putBack(id);
            operator.start(id);
            operator.unmount(id);
            operator.start(id);
            operator.restoreOne(id);
            operator.start(id);
        }
    },

    /** Independent draws, for the disasters that no story foresees. */
    ANYTHING {
        @Override
        void play(Operator operator, Random random) throws IOException {
            operator.members().forEach(operator::save);
            for (int i = 0; i < 8; i++) {
                act(operator, random, pick(List.of("n1", "n2", "n3"), random));
            }
        }

        private void act(Operator operator, Random random, String id) throws IOException {
            switch (random.nextInt(21)) {
                case 0, 1 -> operator.stop(id);
                case 2 -> operator.cutOff(id);
                case 3 -> operator.wipe(id);
                case 4 -> operator.unmount(id);
                case 5, 6 -> operator.loseFiles(id, Loss.ONE_FILE, random.nextInt(1000));
                case 7 -> operator.loseFiles(id, pick(GROUP_LOSSES, random), random.nextInt(1000));
                case 8 -> operator.save(id);
                case 9, 10, 11 -> operator.putBack(id);
                case 12 -> operator.startCopy(id);
                case 13 -> operator.move(id);
                case 14 -> operator.remove(id);
                case 15 -> operator.join(pick(List.of(id, "n4", "n5"), random));
                case 16 -> {
                    operator.remove(id);
                    operator.join(id);
                }
                case 17 -> operator.write(1 + random.nextInt(15));
                case 18 -> operator.backUp();
                case 19 -> operator.restoreOne(id);
                default -> operator.heal();
            }
            // Most mistakes show only at a start, and most operators try one.
            if (random.nextInt(3) > 0) {
                operator.start(random.nextInt(4) > 0 ? id : pick(operator.members(), random));
            }
        }
    };

    private static final List<Loss> GROUP_LOSSES =
            List.of(Loss.FILES_OF_A_GROUP, Loss.DIRECTORY_OF_A_GROUP, Loss.FILES_OF_ALL_GROUPS);

    abstract void play(Operator operator, Random random) throws IOException;

    /** Whether it is about a node that has neither {@code --peers} nor {@code --join}. */
    boolean needsSoleFounder() {
        return this == FOUNDER_LOSES_FILES || this == FOUNDER_IS_WIPED || this == FOUNDER_IS_REVERTED;
    }

    static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> shuffled(List<String> ids, Random random) {
        List<String> shuffled = new ArrayList<>(ids);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }
}
