name: microraft-upgrade
question: Does a cluster keep serving and keep its writes while it is upgraded from 0.7 to 0.9?
duration: 80s
cluster:
  protocol: microraft
  nodes: 3
  settings: { release: 0.7, snapshot-every: 20 }
  versions: { new: { settings: { release: 0.9 } } }
clients:
  - { name: c, count: 2, workload: { register: { keys: 1 } }, rate: 2/s, retry: 300ms, timeout: 3s }
faults:
  - { at: 5s, upgrade: { on: all, version: new, down: 5s, every: 20s } }
expect: { linearizable: holds, durability: holds, behind-for: "< 5s" }
