# yaml-language-server: $schema=scenario.schema.json
# A Minos scenario. Run it with `minos run FILE`; add `--system NAME` to test another store.
name: '@NAME@'
description: The leader is cut off from the other nodes while clients read and write.
nodes: 3

workload:
  # `minos list workloads` shows the other kinds and their operations.
  kind: registers
  keys: 10
  # A write without a response after this time is indeterminate: it may or may not have happened.
  timeout: 1s
  # Each entry is `count` clients, spread over the nodes. Each client targets `rate` operations per second,
  # chosen at random with the weights in `mix`.
  clients:
    - count: 3
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, consistent-read: 3}
    - count: 3
      rate: 100
      mix: {consistent-read: 1, default-read: 1, stale-read: 1}

# Traffic without faults, then `time` with the schedule, then `quiet` with everything healed.
warm-up: 2s
time: 6s
quiet: 2s

# The steps repeat until `time` is over. `minos list faults` shows all faults.
schedule:
  - fault: isolate leader
    for: 4s
    # Hold the fault until another node acknowledges writes as leader; without that, the run is unknown.
    reach: failover
  - wait: 2s
# For faults at fixed times, which may overlap, replace `schedule` by:
# plan:
#   - '1s +3s pause n1'
#   - '2s +3s slow n2 200ms'
# A step can follow the one before it, or wait for an event. Without `time`, the faults end with the last step.
#   - 'then 1s +3s isolate first-leader'
#   - 'with 0s +1s on new-leader after 50ms within 5s: kill it'

# For each read mode: `linearizable` must hold, `violation` must be found, `any` is only reported.
expect: {consistent: linearizable, default: any, stale: any}
