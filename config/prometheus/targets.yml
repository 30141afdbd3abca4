# Three nodes on this machine with the default metrics ports. Replace them by the addresses of your nodes.
- targets:
    - 127.0.0.1:9615
    - 127.0.0.1:9616
    - 127.0.0.1:9617
