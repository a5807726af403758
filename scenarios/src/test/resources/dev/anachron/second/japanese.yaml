name: 読み取り
question: 読み取りクォーラムを大きくすると、古い値は減りますか。
duration: 2s
cluster:
  protocol: quorum
  nodes: 3
  settings:
    read-quorum: 1
    hints: true
network:
  latency: 2.5ms
clients:
  - name: alice
    sees: n1
    workload: register
    rate: 20/s
  - name: bob
    sees: n3
    workload: register
    rate: 20/s
