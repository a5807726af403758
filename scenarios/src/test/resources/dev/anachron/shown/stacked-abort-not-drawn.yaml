duration: 300ms
cluster: { protocol: transactions, nodes: [db], settings: { isolation: repeatable-read, serializable-by: locks } }
network: { latency: 1ms }
clients: [{ name: ann, workload: booking, retry: 20ms }, { name: ben, workload: booking, retry: 20ms }]
variants:
  cure: { cluster.settings.isolation: serializable }
