package dev.minos.drivers.redis;

import dev.minos.drivers.redis.Conversation.Stop;
import dev.minos.system.Reply;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Kind;
import dev.minos.system.Transaction.Step;
import dev.minos.system.internal.spi.StoredNumbers;
import dev.minos.system.internal.spi.ValueSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A transaction as one MULTI/EXEC block. Lists are strings too, so that the file's reads work on every key. */
record RedisTransaction(Conversation conversation, String prefix, String node) {
    /** @param after follow the EXEC of a transaction that writes */
    Reply run(Transaction transaction, List<RedisCommand> after) throws Stop {
        List<Step> steps = transaction.steps();
        List<RedisCommand> commands = commands(steps, transaction.valueSize());
        if (commands == null) {
            return Reply.mismatch(null, -1, node);
        }
        List<RedisCommand> block = new ArrayList<>(List.of(RedisCommand.of("MULTI")));
        block.addAll(commands);
        block.add(RedisCommand.of("EXEC"));
        block.addAll(transaction.changes() ? after : List.of());
        List<@Nullable Object> responses;
        try {
            responses = conversation.send(block);
        } catch (Stop stop) {
            if (Conversation.CONFLICT.equals(stop.getMessage())) {
                return Reply.mismatch(null, -1, node);
            }
            throw stop;
        }
        List<@Nullable Object> results = new ArrayList<>();
        for (Step step : steps) {
            Object response = responses.get(1 + results.size());
            results.add(step.isRead() ? StoredNumbers.result(step, RedisOperations.value(response)) : null);
        }
        return Reply.data(results, node);
    }

    /** Null if a sum is negative. A block cannot abort, so the keys of additions are watched and read beforehand. */
    private @Nullable List<RedisCommand> commands(List<Step> steps, ValueSize size) throws Stop {
        List<RedisCommand> commands = new ArrayList<>();
        Map<String, Long> numbers = new HashMap<>();
        for (Step step : steps) {
            Step sent = step;
            if (step.kind() == Kind.WRITE) {
                numbers.put(step.key(), step.value());
            } else if (step.kind() == Kind.ADD) {
                Long known = numbers.get(step.key());
                long sum = (known != null ? known : watchedNumber(prefix + step.key(), size)) + step.value();
                if (sum < 0) {
                    return null;
                }
                numbers.put(step.key(), sum);
                // The server cannot add to a padded number.
                sent = size.pads() ? Step.write(step.key(), sum) : step;
            }
            commands.add(command(sent, size));
        }
        return commands;
    }

    private long watchedNumber(String key, ValueSize size) throws Stop {
        conversation.send(RedisCommand.of("WATCH", key));
        String text = RedisOperations.value(conversation.send(RedisCommand.of("GET", key)));
        if (text == null) {
            return 0;
        }
        if (StoredNumbers.number(size.plain(text)) instanceof Long number) {
            return number;
        }
        throw Conversation.unexpected(size.plain(text), "a number");
    }

    private RedisCommand command(Step step, ValueSize size) {
        String key = prefix + step.key();
        String number = size.padded(step.key(), step.value());
        return switch (step.kind()) {
            case READ, READ_LIST -> RedisCommand.of("GET", key);
            case WRITE -> RedisCommand.of("SET", key, number);
            case APPEND -> RedisCommand.of("APPEND", key, StoredNumbers.element(number));
            case ADD -> RedisCommand.of("INCRBY", key, number);
        };
    }
}
