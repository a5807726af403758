name: own-wait
duration: 3s
cluster: { protocol: transactions, nodes: 1 }
clients: [ { name: ann, timeout: 3s } ]
script: [ { at: 10ms, client: ann, transaction: [write x=1, wait 2s] } ]
expect: { latency.write.max: "< 1s" }
