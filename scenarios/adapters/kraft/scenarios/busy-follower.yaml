name: kraft-busy-follower
question: Does a follower wait for the leader's answer without using the processor?
duration: 6s
cluster: { protocol: kraft, nodes: 3, settings: { busy-loop-throws: true }, on-exception: crash }
network: { latency: 10ms }
expect: { no-exceptions: holds }
