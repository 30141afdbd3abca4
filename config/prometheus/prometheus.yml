# Scrapes the nodes that targets.yml lists: prometheus --config.file=config/prometheus/prometheus.yml
# This file is the same for every network, and each network brings its own targets.yml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: quorate
    file_sd_configs:
      - files: [targets.yml]
