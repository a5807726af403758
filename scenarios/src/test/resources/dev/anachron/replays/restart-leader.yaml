question: Does a rolling restart cause errors?
duration: 15s
cluster: { system: etcd, nodes: 3 }
clients:
  - { name: app, workload: register, rate: 100/s }
faults:
  - { at: 3s, crash: n1 }
  - { at: 4s, restart: n1 }
  - { at: 6s, crash: leader }
  - { at: 9s, restart: leader }
expect: { availability: "> 0.99" }
