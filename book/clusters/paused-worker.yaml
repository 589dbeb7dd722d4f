session: 2
seed: 2
nodes: [broker, worker1, worker2]
settings:
  LEASE_MS: 2000
begin: 1000
end: 6700
actions:
  - '1500 call broker POST /task {"id": "dish", "data": {"op": "sleep", "ms": 3000}}'
  - 2000 pause worker1
  - 6000 resume worker1
picture: 4500
requests:
  Send a task: 'POST /task {"id": "dish#", "data": {"op": "sleep", "ms": 3000}}'
server: broker
question: >-
  The blue arc around a worker is its lease. `worker1` will be paused for four seconds, and it will still be the first to
  report that it's done. Does its result count?
caption: >-
  While `worker1` is paused, it can't extend its lease, `dish:1`. So the lease runs out after two seconds, and the broker
  gives the task to `worker2`, with the lease `dish:2`. Now two workers have the same task. When `worker1` wakes up, it
  reports that it's done, and is told 409 `lease_lost`. `worker2`'s result counts.
