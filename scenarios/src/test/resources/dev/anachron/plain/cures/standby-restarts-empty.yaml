name: standby-restarts-empty
seed: 1
duration: 20s
cluster: { system: postgresql, nodes: 2 }
clients:
  - { name: w }
  - { name: r, sees: n2, from: 2s, consistency: standby, workload: { register: { reads: 100% } }, rate: 10/s }
script:
  - { at: 1s, client: w, write: { x: 1 } }
faults:
  - { at: 5s, for: 10s, crash: n1 }
  - { at: 5s, for: 1s, crash: n2 }
expect: { stale-reads: "= 0", requests.answered: "> 150" }
variants:
  mysql: { cluster.system: mysql, clients.r.consistency: replica }
