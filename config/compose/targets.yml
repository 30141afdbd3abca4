# The validators of compose.yaml, as Prometheus reaches them from its container.
- targets:
    - alice:9615
    - bob:9615
    - charlie:9615
