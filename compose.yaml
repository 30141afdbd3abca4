# Three validators of the development chain "local", with Prometheus and Grafana: docker compose up --build
# Everybody knows their keys, and nothing here has TLS, so every port is published on this machine's loopback only.
# See docs/operate/containers.md.

x-validator: &validator
  build:
    context: .
    args:
      COMMIT: ${COMMIT:-unknown}
  # The node takes 512 MB of this. The rest is for the page cache, and for commands that run in the container.
  mem_limit: 1g
  environment:
    QUORATE_MEMORY: 512MB
    QUORATE_BASE_PATH: /var/lib/quorate
    # Development keys listen on loopback by default, where the other containers cannot reach them.
    QUORATE_LISTEN_ADDR: 0.0.0.0
    # A published port does not reach a container's own loopback.
    QUORATE_RPC_EXTERNAL: "true"
    QUORATE_RPC_BEHIND_PROXY: "true"
    # Other containers call a node by the name of its service.
    QUORATE_RPC_HOSTS: alice,bob,charlie
    QUORATE_PROMETHEUS_EXTERNAL: "true"
    QUORATE_PROMETHEUS_PORT: "9615"
    # Reading and the dashboard need no token.
    QUORATE_RPC_PUBLIC: "true"
  # Docker starts no container with on-failure after a reboot.
  restart: unless-stopped
  # A clean stop writes the recent state, which may take 25 s.
  stop_grace_period: 30s

services:
  alice:
    <<: *validator
    command: --alice --validator --chain local
    ports: ["127.0.0.1:9944:9944"]
    volumes: ["alice:/var/lib/quorate"]

  bob:
    <<: *validator
    command: >-
      --bob --validator --chain local
      --bootnodes /dns4/alice/tcp/30333/p2p/12D3KooWLkec5mt8tz1sNZW8MMmFfMfwwMJbcpK9BhbET2dN2wj8
    ports: ["127.0.0.1:9945:9944"]
    volumes: ["bob:/var/lib/quorate"]

  charlie:
    <<: *validator
    command: >-
      --charlie --validator --chain local
      --bootnodes /dns4/alice/tcp/30333/p2p/12D3KooWLkec5mt8tz1sNZW8MMmFfMfwwMJbcpK9BhbET2dN2wj8
    ports: ["127.0.0.1:9946:9944"]
    volumes: ["charlie:/var/lib/quorate"]

  prometheus:
    image: prom/prometheus:v3.16.0
    restart: unless-stopped
    command: --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./config/prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./config/prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro
      - ./config/compose/targets.yml:/etc/prometheus/targets.yml:ro
      - prometheus:/prometheus

  grafana:
    image: grafana/grafana:13.3.1
    restart: unless-stopped
    environment:
      # Everybody may look, and nobody can log in with Grafana's default password.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./config/compose/grafana-datasource.yml:/etc/grafana/provisioning/datasources/quorate.yml:ro
      - ./config/compose/grafana-dashboards.yml:/etc/grafana/provisioning/dashboards/quorate.yml:ro
      - ./config/grafana/quorate.json:/etc/grafana/dashboards/quorate.json:ro

volumes:
  alice: {}
  bob: {}
  charlie: {}
  prometheus: {}
