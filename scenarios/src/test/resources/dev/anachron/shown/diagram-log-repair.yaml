question: S3 leads term 6. How does it repair the logs of S1 and S2?
duration: 200ms
cluster:
  protocol: raft
  nodes: [S1, S2, S3]
  settings: { election-timeout: 10s..20s }
  logs: { S1: [3], S2: [3, 3, 4], S3: [3, 3, 5] }
faults: [{ at: 50ms, timeout: S3 }]
