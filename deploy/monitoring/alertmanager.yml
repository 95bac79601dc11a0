# Prometheus raises one alert for each balai. This makes one message of all alerts with the same cause.
# Enter your own mail server and addresses.
global:
  smtp_smarthost: mail.balai.example:587
  smtp_from: serasi@balai.example
route:
  receiver: it-admin
  group_by: [alertname, code]
  # The balai of a regional outage fall silent a little apart.
  group_wait: 2m
  group_interval: 10m
  repeat_interval: 24h
receivers:
  - name: it-admin
    email_configs:
      - to: it@balai.example
        send_resolved: true
