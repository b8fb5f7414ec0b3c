name: late-answers
description: The followers' answers reach the leader ever later, then they stop hearing it; old answers must confirm no new read.
nodes: 3
workload:
  keys: 3
  # A client that was sent to the deposed leader shall soon look for the new one.
  timeout: 500ms
  clients:
    # Few writes: TCP lets only so many packets be on their way, and a leader that hears nothing resigns.
    - {count: 3, rate: 5, mix: {write: 1}}
    - {count: 3, rate: 20, mix: {strongest-read: 1}}

warm-up: 1s
time: 18s
plan:
  # Little by little, so that the leader hears of its followers all the time.
  - 0s +3s ramp followers>leader 5s over 6s
  # They elect another one, while five seconds of their answers are still on the way to the old one.
  - 6500ms +5s cut leader>followers
quiet: 2s
expect: {strongest: linearizable}
