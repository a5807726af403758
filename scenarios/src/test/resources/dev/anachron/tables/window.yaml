# Right: the sentence with "100 ms" names the measured time, 2.2 s to 2.3 s. The write took 413 ms.
question: What happens right after the leader crashes?
duration: 5s
cluster: { protocol: raft, nodes: 3 }
network: { latency: 3ms }
clients: [{ name: app, workload: register, rate: 20/s, retry: 400ms }]
faults: [{ at: 2s, for: 2s, crash: leader }]
measure: { from: 2200ms, until: 2300ms }
