# A Prometheus beside one balai's node, on the same machine. It sees all balai, in
# the metrics serasi_balai_*: no other node needs to be scraped. Give no target a
# label "balai".
global:
  scrape_interval: 30s
  evaluation_interval: 30s
rule_files:
  - serasi.rules.yml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ['127.0.0.1:9093']
scrape_configs:
  - job_name: serasi
    scheme: https
    # From "serasi token new --scopes metrics". The file is beside this one.
    authorization: {credentials_file: serasi.token}
    # Nobody stands between two programs of one machine; and Prometheus may not
    # look into the folder where the node keeps its certificate.
    tls_config: {insecure_skip_verify: true}
    static_configs:
      - targets: ['127.0.0.1:8400']
