package dev.minos.scenario.internal.client;

import dev.minos.scenario.ClientGroup;
import java.util.SplittableRandom;

/**
 * One client of a run.
 *
 * @param number from 0 on
 * @param home the node that it talks to
 */
public record ClientSlot(int number, ClientGroup group, String home, SplittableRandom random) {}
