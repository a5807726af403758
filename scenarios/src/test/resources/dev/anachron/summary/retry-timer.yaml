duration: 8s
cluster: { system: etcd, nodes: 3 }
clients:
  - { name: c, workload: { register: { reads: 0% } }, rate: 20/s, timeout: 5s }
faults:
  - { at: 2s, crash: leader }
