name: kraft-busy-follower
question: Does a follower wait for the leader's answer without using the processor?
duration: 10s
cluster: { protocol: kraft, nodes: 3, settings: { busy-loop-throws: true }, on-exception: crash }
network: { latency: 2ms }
expect: { no-exceptions: holds }
