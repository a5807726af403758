name: loss-is-not-packet-loss
duration: 20s
cluster: { system: postgresql, nodes: 3 }
network: { latency: 500us, loss: 1% }
base: postgresql
clients:
  - { name: c, workload: register, rate: 50/s }
variants:
  etcd: { cluster.system: etcd }
  zookeeper: { cluster.system: zookeeper }
  cassandra: { cluster.system: cassandra }
  cassandra-resent:
    cluster.system: cassandra
    network: { fifo: true, latency: { mixture: [{ share: 99%, latency: 500us }, { share: 1%, latency: 200ms }] } }
