# Scrapes the nodes in targets.json. docs/operate/monitor.md shows how to make that file and nodes.crt.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: sanquan
    scheme: https
    tls_config:
      ca_file: nodes.crt  # the nodes' own certificates, one after another
      # A node whose certificate lacks its host needs a job of its own. There, set server_name to the node's name, and give
      # the target the label job: sanquan.
    file_sd_configs:
      - files: [targets.json]
  - job_name: services-sanquan
    file_sd_configs:
      - files: [services*.json]  # only where a portal or a delivery service runs
