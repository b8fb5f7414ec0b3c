package dev.minos.drivers.redis;

import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.drivers.redis.RedisConnection.ErrorResponse;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one request on one connection, each sent after the response to the one before. It decides the outcome
 * of a request that ends early: failed if no command so far can have changed data, otherwise indeterminate. Belongs to
 * one thread.
 */
final class Conversation {
    private final RedisConnection connection;
    private final RedisErrors errors;
    private final long deadlineNanos;
    private final List<RedisCommand> sent = new ArrayList<>();
    private final List<@Nullable Object> received = new ArrayList<>();
    private final boolean isAsking;
    private @Nullable RedisRedirect redirect;
    private boolean isReadOnly;
    private boolean isWatching;
    private boolean isQueueing;
    private boolean mayHaveChanged;

    /** The request cannot go on. The message says why. */
    static final class Stop extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient Exchange.@Nullable Rule rule;

        /** @param rule null if no rule explains the response, or if there was none */
        Stop(String reason, Exchange.@Nullable Rule rule) {
            super(reason, null, false, false);
            this.rule = rule;
        }

        Exchange.@Nullable Rule rule() {
            return rule;
        }
    }

    /** The reason of a request whose EXEC did nothing, because a watched key had changed. */
    static final String CONFLICT = "a watched key changed";

    /** @param cause what has sent the request to this server, if anything */
    Conversation(RedisConnection connection, RedisErrors errors, long deadlineNanos, @Nullable RedisRedirect cause) {
        this.isAsking = cause != null && cause.isAsk();
        this.connection = connection;
        this.errors = errors;
        this.deadlineNanos = deadlineNanos;
    }

    /** The response to each command. That of a queued command is its entry in the response to EXEC. */
    List<@Nullable Object> send(List<RedisCommand> commands) throws Stop {
        List<@Nullable Object> responses = new ArrayList<>();
        int firstQueued = 0;
        for (RedisCommand command : commands) {
            Object response = send(command);
            if (command.is("EXEC")) {
                if (!(response instanceof List<?> results) || results.size() != responses.size() - firstQueued) {
                    throw unexpected(response, "one result for each queued command");
                }
                responses.subList(firstQueued, responses.size()).clear();
                responses.addAll(results);
            }
            responses.add(response);
            firstQueued = command.is("MULTI") ? responses.size() : firstQueued;
        }
        return responses;
    }

    @Nullable
    Object send(RedisCommand command) throws Stop {
        // ASKING lasts for one command, or for one MULTI block.
        if (isAsking && !isQueueing && !command.is("ASKING")) {
            send(RedisCommand.of("ASKING"));
        }
        boolean hadChanged = mayHaveChanged;
        boolean isExec = command.is("EXEC");
        mayHaveChanged |= isExec || (!isQueueing && command.mayChangeData());
        Object response = exchange(command);
        if (response instanceof ErrorResponse error) {
            Exchange.Rule rule = errors.ruleFor(command, error.text());
            if (rule != null && rule.means().equals(RedisErrors.FAIL)) {
                mayHaveChanged = hadChanged;
            }
            redirect = RedisRedirect.of(error.text());
            throw new Stop(Excerpt.of(error.text()), rule);
        }
        isReadOnly |= command.is("READONLY");
        isWatching = command.is("WATCH") || (isWatching && !isExec && !command.is("UNWATCH"));
        isQueueing = command.is("MULTI") || (isQueueing && !isExec);
        if (isExec && response == null) {
            mayHaveChanged = hadChanged;
            throw stop(CONFLICT, "EXEC returned nil", RedisErrors.FAIL);
        }
        if (isExec && response instanceof List<?> results) {
            requireNoError(results);
        }
        requireAcknowledgements(command, response);
        return response;
    }

    private @Nullable Object exchange(RedisCommand command) throws Stop {
        sent.add(command);
        try {
            Object response = connection.send(command, deadlineNanos);
            received.add(response);
            return response;
        } catch (IOException e) {
            throw new Stop(String.valueOf(e.getMessage()), null);
        }
    }

    /** The other commands of the block have taken effect, whatever the error says about this one. */
    private static void requireNoError(List<?> results) throws Stop {
        for (Object result : results) {
            if (result instanceof ErrorResponse error) {
                throw new Stop("error inside EXEC: " + Excerpt.of(error.text()), null);
            }
        }
    }

    /** WAIT and WAITAOF return how many servers have the write, and succeed even if these are too few. */
    private static void requireAcknowledgements(RedisCommand command, @Nullable Object response) throws Stop {
        if (!command.is("WAIT") && !command.is("WAITAOF")) {
            return;
        }
        List<?> counts = response instanceof List<?> list ? list : response == null ? List.of() : List.of(response);
        for (int i = 0; i < counts.size() && i + 1 < command.words().size(); i++) {
            String wanted = command.words().get(i + 1);
            if (counts.get(i) instanceof Long count && wanted.matches("\\d{1,9}") && count < Long.parseLong(wanted)) {
                String reason = command.name() + " got " + count + " of " + wanted + " acknowledgements";
                throw stop(reason, "too few acknowledgements", RedisErrors.UNKNOWN);
            }
        }
    }

    private static Stop stop(String reason, String when, String means) {
        return new Stop(reason, new Exchange.Rule(RedisErrors.BUILT_IN, when + " means " + means, means));
    }

    static Stop unexpected(@Nullable Object response, String expected) {
        return new Stop("expected " + expected + ", got " + Excerpt.of(RedisConnection.shown(response)), null);
    }

    /** Whether every command that was sent got a response. */
    boolean isComplete() {
        return received.size() == sent.size();
    }

    Reply outcome(Request request, Stop stop, String node) {
        String reason = String.valueOf(stop.getMessage());
        String responder = isComplete() ? node : null;
        return mayHaveChanged && request.changes() ? Reply.info(reason, responder) : Reply.fail(reason, responder);
    }

    /** Null unless the request was redirected before it could have any effect, so that it can be sent again. */
    @Nullable
    RedisRedirect redirect(Request request) {
        return mayHaveChanged && request.changes() ? null : redirect;
    }

    /** Leaves the connection without a WATCH, MULTI or READONLY that would affect the next request, or closes it. */
    void end() {
        try {
            if (connection.isOpen() && (isWatching || isQueueing)) {
                connection.require(RedisCommand.of(isQueueing ? "DISCARD" : "UNWATCH"), deadlineNanos);
            }
            if (connection.isOpen() && isReadOnly) {
                connection.require(RedisCommand.of("READWRITE"), deadlineNanos);
            }
        } catch (IOException e) {
            connection.close();
        }
    }

    String sent() {
        return sent.stream().map(RedisCommand::shown).collect(Collectors.joining("; "));
    }

    String received() {
        return received.stream().map(RedisConnection::shown).collect(Collectors.joining("; "));
    }
}
