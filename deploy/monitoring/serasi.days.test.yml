# Each alert fires by what it is for, and is silent just short of it. These take days to fire.
rule_files:
  - serasi.rules.yml
evaluation_interval: 10m
tests:
  - name: 'SerasiApprovals fires'
    interval: 1m
    input_series:
      - series: 'serasi_approvals_pending{instance="a"}'
        values: '1x1500'
    alert_rule_test:
      - eval_time: 1450m
        alertname: SerasiApprovals
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'A balai has waited a day for the officers'
              ringkasan: 'Sebuah balai menunggu admin pusat sehari'
              langkah: 'serasi member list; petugas: serasi approve KODE --officer officer.key setelah mencocokkan kode verifikasi lewat telepon.'
              runbook: 'serasi member list; officers: serasi approve CODE --officer officer.key after comparing the fingerprint by telephone.'
  - name: 'SerasiApprovals is silent'
    interval: 1m
    input_series:
      - series: 'serasi_approvals_pending{instance="a"}'
        values: '0x1500'
    alert_rule_test:
      - eval_time: 1450m
        alertname: SerasiApprovals
        exp_alerts: []
  - name: 'SerasiVersions fires'
    interval: 4m
    input_series:
      - series: 'serasi_balai_info{instance="a",balai="TMG",version="1"}'
        values: '1x2800'
      - series: 'serasi_balai_info{instance="a",balai="KPG",version="2"}'
        values: '1x2800'
    alert_rule_test:
      - eval_time: 10500m
        alertname: SerasiVersions
        exp_alerts:
          - exp_labels:
              severity: 'warning'
            exp_annotations:
              summary: 'Two versions have run side by side for a week'
              ringkasan: 'Dua versi berjalan berdampingan selama seminggu'
              langkah: 'Perbarui server yang tertinggal: panduan, "Memperbarui".'
              runbook: 'Upgrade those that stayed behind: guide, "Upgrading".'
  - name: 'SerasiVersions is silent'
    interval: 4m
    input_series:
      - series: 'serasi_balai_info{instance="a",balai="TMG",version="1"}'
        values: '1x2800'
      - series: 'serasi_balai_info{instance="a",balai="KPG",version="1"}'
        values: '1x2800'
    alert_rule_test:
      - eval_time: 10500m
        alertname: SerasiVersions
        exp_alerts: []
  - name: 'SerasiDiskFills fires'
    interval: 1m
    input_series:
      - series: 'serasi_disk_free_bytes{instance="a"}'
        values: '1000000-100x900'
    alert_rule_test:
      - eval_time: 850m
        alertname: SerasiDiskFills
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'At this rate the disk is full within seven days'
              ringkasan: 'Dengan laju ini disk penuh dalam tujuh hari'
              langkah: 'Apa yang tumbuh? du -sh /var/lib/serasi/*; journalctl --disk-usage.'
              runbook: 'What grows? du -sh /var/lib/serasi/*; journalctl --disk-usage.'
  - name: 'SerasiDiskFills is silent'
    interval: 1m
    input_series:
      - series: 'serasi_disk_free_bytes{instance="a"}'
        values: '1000000-10x900'
    alert_rule_test:
      - eval_time: 850m
        alertname: SerasiDiskFills
        exp_alerts: []
