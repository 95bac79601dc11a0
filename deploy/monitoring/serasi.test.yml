# Each alert fires by what it is for, and is silent just short of it.
rule_files:
  - serasi.rules.yml
evaluation_interval: 1m
tests:
  - name: 'SerasiDown fires'
    interval: 1m
    input_series:
      - series: 'up{job="serasi",instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiDown
        exp_alerts:
          - exp_labels:
              instance: 'a'
              job: 'serasi'
              severity: 'critical'
            exp_annotations:
              summary: 'The node does not answer'
              ringkasan: 'Server tidak menjawab'
              langkah: 'Di komputer balai itu: systemctl status serasi; journalctl -u serasi -n 50; serasi doctor --lang id. Bila berhenti: systemctl start serasi. Bila berjalan, perbarui token Prometheus.'
              runbook: 'On that machine: systemctl status serasi, journalctl -u serasi -n 50, serasi doctor. If it stopped: systemctl start serasi. If it runs, renew the token of Prometheus.'
  - name: 'SerasiDown is silent'
    interval: 1m
    input_series:
      - series: 'up{job="serasi",instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiDown
        exp_alerts: []
  - name: 'SerasiNotReady fires'
    interval: 1m
    input_series:
      - series: 'serasi_ready{instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiNotReady
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The node answers and is not ready'
              ringkasan: 'Server menjawab tetapi belum siap'
              langkah: 'serasi doctor menyebut sebabnya dan langkah pertama.'
              runbook: 'serasi doctor names the cause and the first step.'
  - name: 'SerasiNotReady is silent'
    interval: 1m
    input_series:
      - series: 'serasi_ready{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiNotReady
        exp_alerts: []
  - name: 'SerasiHealthCritical fires'
    interval: 1m
    input_series:
      - series: 'serasi_health_check{instance="a",code="disk.full",severity="critical"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiHealthCritical
        exp_alerts:
          - exp_labels:
              code: 'disk.full'
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'The check disk.full has found a critical fault'
              ringkasan: 'Pemeriksaan disk.full menemukan gangguan kritis'
              langkah: 'serasi doctor; halaman /pantau memperlihatkan sebab, dampak, dan langkah pertama.'
              runbook: 'serasi doctor; the page /pantau shows cause, impact and first step.'
  - name: 'SerasiHealthCritical is silent'
    interval: 1m
    input_series:
      - series: 'serasi_health_check{instance="a",code="disk.full",severity="critical"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiHealthCritical
        exp_alerts: []
  - name: 'SerasiHealthWarning fires'
    interval: 1m
    input_series:
      - series: 'serasi_health_check{instance="a",code="disk.low",severity="warning"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 45m
        alertname: SerasiHealthWarning
        exp_alerts:
          - exp_labels:
              code: 'disk.low'
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The check disk.low has warned for half an hour'
              ringkasan: 'Pemeriksaan disk.low menemukan sebab selama setengah jam'
              langkah: 'serasi doctor menyebut langkah pertama; tidak perlu malam ini.'
              runbook: 'serasi doctor names the first step; it can wait until morning.'
  - name: 'SerasiHealthWarning is silent'
    interval: 1m
    input_series:
      - series: 'serasi_health_check{instance="a",code="disk.low",severity="warning"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 45m
        alertname: SerasiHealthWarning
        exp_alerts: []
  - name: 'SerasiNoLeader fires'
    interval: 1m
    input_series:
      - series: 'serasi_raft_has_leader{instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiNoLeader
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'No leader is known; handoffs wait in the outbox'
              ringkasan: 'Tidak ada pemimpin; serah terima menunggu di kotak keluar'
              langkah: 'Kerja lokal jalan terus. serasi status menyebut server inti yang hilang dan nomor teleponnya. Bila hilang untuk selamanya: serasi restore.'
              runbook: 'Local work goes on. serasi status names the missing voters, and whom to phone. If they are lost for good: serasi restore.'
  - name: 'SerasiNoLeader is silent'
    interval: 1m
    input_series:
      - series: 'serasi_raft_has_leader{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiNoLeader
        exp_alerts: []
  - name: 'SerasiElections fires'
    interval: 1m
    input_series:
      - series: 'serasi_raft_elections_last_hour{instance="a"}'
        values: '4x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiElections
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The leader changes too often'
              ringkasan: 'Pemimpin terlalu sering berganti'
              langkah: 'Disk lambat atau jaringan putus-putus di server inti: lihat SerasiSlowDisk dan serasi_peer_round_trip_seconds. Pakai profile: wan.'
              runbook: 'A slow disk or a flapping line at a voter: see SerasiSlowDisk and serasi_peer_round_trip_seconds. Use profile: wan.'
  - name: 'SerasiElections is silent'
    interval: 1m
    input_series:
      - series: 'serasi_raft_elections_last_hour{instance="a"}'
        values: '3x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiElections
        exp_alerts: []
  - name: 'SerasiLeaderFar fires'
    interval: 1m
    input_series:
      - series: 'serasi_raft_last_contact_seconds{instance="a"}'
        values: '6x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiLeaderFar
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The leader was last heard more than half a lease ago'
              ringkasan: 'Pemimpin lama tidak tersambung'
              langkah: 'serasi status; periksa jalur ke pemimpin.'
              runbook: 'serasi status; look at the line to the leader.'
  - name: 'SerasiLeaderFar is silent'
    interval: 1m
    input_series:
      - series: 'serasi_raft_last_contact_seconds{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiLeaderFar
        exp_alerts: []
  - name: 'SerasiLagging fires'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_lag_entries{instance="a"}'
        values: '1001x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiLagging
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The node is behind the ledger'
              ringkasan: 'Server tertinggal dari catatan antarbalai'
              langkah: 'Biasanya jalur lambat setelah lama putus: biarkan mengejar. Bila tidak berkurang: serasi doctor.'
              runbook: 'Usually a slow line after a long cut: let it catch up. If it does not shrink: serasi doctor.'
  - name: 'SerasiLagging is silent'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_lag_entries{instance="a"}'
        values: '1000x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiLagging
        exp_alerts: []
  - name: 'SerasiUnread fires'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_unread_events{instance="a"}'
        values: '101x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiUnread
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'Events of the ledger are not taken into node.db'
              ringkasan: 'Peristiwa catatan antarbalai belum masuk ke node.db'
              langkah: 'serasi doctor; disk penuh?'
              runbook: 'serasi doctor; is the disk full?'
  - name: 'SerasiUnread is silent'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_unread_events{instance="a"}'
        values: '100x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiUnread
        exp_alerts: []
  - name: 'SerasiCommitSlow fires'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_commit_p99_seconds{instance="a"}'
        values: '2.5x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiCommitSlow
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'Commits take more than two seconds'
              ringkasan: 'Komit lebih dari dua detik'
              langkah: 'Disk server inti (SerasiSlowDisk) atau jalur antarserver inti.'
              runbook: 'The voters'' disks (SerasiSlowDisk) or the lines between them.'
  - name: 'SerasiCommitSlow is silent'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_commit_p99_seconds{instance="a"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiCommitSlow
        exp_alerts: []
  - name: 'SerasiDiverged fires'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_diverged{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiDiverged
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'Most voters tell another history than this node'
              ringkasan: 'Sejarah catatan antarbalai di server ini berbeda dari mayoritas'
              langkah: 'Segera. Jangan salin atau pulihkan folder data apa pun. serasi ledger verify di sini dan di satu server inti; lalu panduan, "Sejarah berbeda".'
              runbook: 'At once. Copy or restore no data folder. serasi ledger verify here and at a voter; then the guide, "Histories differ".'
  - name: 'SerasiDiverged is silent'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_diverged{instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiDiverged
        exp_alerts: []
  - name: 'SerasiHalted fires'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_halted{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: SerasiHalted
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'The ledger is no longer followed here'
              ringkasan: 'Catatan antarbalai terhenti di sini'
              langkah: 'serasi status menyebut sebabnya: versi baru berlaku (perbarui paket) atau disk rusak (serasi restore).'
              runbook: 'serasi status says why: a newer version in force (upgrade) or a broken disk (serasi restore).'
  - name: 'SerasiHalted is silent'
    interval: 1m
    input_series:
      - series: 'serasi_ledger_halted{instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: SerasiHalted
        exp_alerts: []
  - name: 'SerasiOutboxOld fires'
    interval: 1m
    input_series:
      - series: 'serasi_outbox_oldest_seconds{instance="a"}'
        values: '14401x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiOutboxOld
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'A handoff has waited for the ledger for four hours'
              ringkasan: 'Sebuah serah terima menunggu catatan antarbalai empat jam'
              langkah: 'serasi outbox; jaringan atau mayoritas? Tidak ada yang hilang.'
              runbook: 'serasi outbox; network or majority? Nothing is lost.'
  - name: 'SerasiOutboxOld is silent'
    interval: 1m
    input_series:
      - series: 'serasi_outbox_oldest_seconds{instance="a"}'
        values: '14400x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiOutboxOld
        exp_alerts: []
  - name: 'SerasiOutboxStuck fires'
    interval: 1m
    input_series:
      - series: 'serasi_outbox_oldest_seconds{instance="a"}'
        values: '86401x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiOutboxStuck
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'A handoff has waited for the ledger for a day'
              ringkasan: 'Sebuah serah terima menunggu catatan antarbalai sehari'
              langkah: 'Beri tahu kepala balai: telepon balai tujuan. serasi outbox; serasi doctor.'
              runbook: 'Tell the head of the balai to call the destination. serasi outbox; serasi doctor.'
  - name: 'SerasiOutboxStuck is silent'
    interval: 1m
    input_series:
      - series: 'serasi_outbox_oldest_seconds{instance="a"}'
        values: '86400x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiOutboxStuck
        exp_alerts: []
  - name: 'SerasiOutboxUndecided fires'
    interval: 1m
    input_series:
      - series: 'serasi_outbox_undecided{instance="a"}'
        values: '1x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiOutboxUndecided
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'After a restore, somebody must decide about commands'
              ringkasan: 'Setelah pemulihan, ada perintah yang harus diputuskan orang'
              langkah: 'serasi outbox; kepala balai memutuskan satu per satu.'
              runbook: 'serasi outbox; the head decides each.'
  - name: 'SerasiOutboxUndecided is silent'
    interval: 1m
    input_series:
      - series: 'serasi_outbox_undecided{instance="a"}'
        values: '0x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiOutboxUndecided
        exp_alerts: []
  - name: 'SerasiPacketSlow fires'
    interval: 1m
    input_series:
      - series: 'serasi_packets_oldest_seconds{instance="a"}'
        values: '14401x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiPacketSlow
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'A file has been under way for four hours'
              ringkasan: 'Sebuah berkas sudah empat jam di jalan'
              langkah: 'Jalur ke balai asal? serasi handoff list. Pengiriman berlanjut dari bagian terakhir.'
              runbook: 'The line to its source? serasi handoff list. It goes on where it stopped.'
  - name: 'SerasiPacketSlow is silent'
    interval: 1m
    input_series:
      - series: 'serasi_packets_oldest_seconds{instance="a"}'
        values: '14400x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiPacketSlow
        exp_alerts: []
  - name: 'SerasiAnswersOverdue fires'
    interval: 1m
    input_series:
      - series: 'serasi_answers_overdue{instance="a"}'
        values: '2x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiAnswersOverdue
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'Offers to this balai are unanswered for two working days'
              ringkasan: 'Rujukan masuk belum dijawab dua hari kerja'
              langkah: 'Beri tahu kepala balai: halaman Rujukan.'
              runbook: 'Tell the head of the balai: the page Rujukan.'
  - name: 'SerasiAnswersOverdue is silent'
    interval: 1m
    input_series:
      - series: 'serasi_answers_overdue{instance="a"}'
        values: '0x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiAnswersOverdue
        exp_alerts: []
  - name: 'SerasiClock fires'
    interval: 1m
    input_series:
      - series: 'serasi_clock_offset_seconds{instance="a"}'
        values: '-31x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiClock
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The clock is more than 30 s off the others'
              ringkasan: 'Jam meleset lebih dari 30 detik'
              langkah: 'timedatectl; hidupkan systemd-timesyncd atau chrony.'
              runbook: 'timedatectl; switch systemd-timesyncd or chrony on.'
  - name: 'SerasiClock is silent'
    interval: 1m
    input_series:
      - series: 'serasi_clock_offset_seconds{instance="a"}'
        values: '-30x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiClock
        exp_alerts: []
  - name: 'SerasiClockFar fires'
    interval: 1m
    input_series:
      - series: 'serasi_clock_offset_seconds{instance="a"}'
        values: '60x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiClockFar
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'The clock is a minute or more off, so sign-in refuses one-time codes'
              ringkasan: 'Jam meleset semenit atau lebih, sehingga kode sekali pakai ditolak'
              langkah: 'timedatectl; betulkan jam, jangan matikan server.'
              runbook: 'timedatectl; set the clock, do not stop the node.'
  - name: 'SerasiClockFar is silent'
    interval: 1m
    input_series:
      - series: 'serasi_clock_offset_seconds{instance="a"}'
        values: '59x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiClockFar
        exp_alerts: []
  - name: 'SerasiBackupOld fires'
    interval: 1m
    input_series:
      - series: 'serasi_backup_age_seconds{instance="a"}'
        values: '-1x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiBackupOld
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'There is no backup of the last 26 hours'
              ringkasan: 'Tidak ada cadangan dalam 26 jam terakhir'
              langkah: 'serasi doctor menyebut apakah kunci pemulihan belum ada atau pencadangan gagal.'
              runbook: 'serasi doctor says whether the recovery key is missing or the backup fails.'
  - name: 'SerasiBackupOld is silent'
    interval: 1m
    input_series:
      - series: 'serasi_backup_age_seconds{instance="a"}'
        values: '3600x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiBackupOld
        exp_alerts: []
  - name: 'SerasiBackupUnproven fires'
    interval: 1m
    input_series:
      - series: 'serasi_backup_tested_age_seconds{instance="a"}'
        values: '691201x400'
    alert_rule_test:
      - eval_time: 380m
        alertname: SerasiBackupUnproven
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'No backup was restored for a test in eight days'
              ringkasan: 'Delapan hari tanpa uji pemulihan'
              langkah: 'Buat cadangan di /cadangan; server mengujinya. Bila gagal, jalankan serasi doctor.'
              runbook: 'Make a backup at /cadangan; the node tests it. If that fails, run serasi doctor.'
  - name: 'SerasiBackupUnproven is silent'
    interval: 1m
    input_series:
      - series: 'serasi_backup_tested_age_seconds{instance="a"}'
        values: '691200x400'
    alert_rule_test:
      - eval_time: 380m
        alertname: SerasiBackupUnproven
        exp_alerts: []
  - name: 'SerasiSlowDisk fires'
    interval: 1m
    input_series:
      - series: 'serasi_raft_log_append_p99_seconds{instance="a"}'
        values: '0.6x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiSlowDisk
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'Writing to the disk takes more than half a second'
              ringkasan: 'Menulis ke disk lebih dari setengah detik'
              langkah: 'Cadangan atau pemindai sedang berjalan? SMART disk? Server inti dengan disk lambat sebaiknya diganti.'
              runbook: 'A backup or scanner at work? The disk''s SMART? A voter with a slow disk had better not vote.'
  - name: 'SerasiSlowDisk is silent'
    interval: 1m
    input_series:
      - series: 'serasi_raft_log_append_p99_seconds{instance="a"}'
        values: '0.5x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiSlowDisk
        exp_alerts: []
  - name: 'SerasiStoreStopped fires'
    interval: 1m
    input_series:
      - series: 'serasi_store_stopped{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiStoreStopped
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'node.db stopped after a failed write'
              ringkasan: 'node.db berhenti setelah gagal menulis'
              langkah: 'serasi doctor; journalctl -u serasi -n 50; disk rusak: serasi restore.'
              runbook: 'serasi doctor; journalctl -u serasi -n 50; broken disk: serasi restore.'
  - name: 'SerasiStoreStopped is silent'
    interval: 1m
    input_series:
      - series: 'serasi_store_stopped{instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiStoreStopped
        exp_alerts: []
  - name: 'SerasiStoreDamaged fires'
    interval: 1m
    input_series:
      - series: 'serasi_store_damaged_places{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiStoreDamaged
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'Places of node.db do not open'
              ringkasan: 'Ada bagian node.db yang tidak terbuka'
              langkah: 'serasi doctor; serasi restore.'
              runbook: 'serasi doctor; serasi restore.'
  - name: 'SerasiStoreDamaged is silent'
    interval: 1m
    input_series:
      - series: 'serasi_store_damaged_places{instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiStoreDamaged
        exp_alerts: []
  - name: 'SerasiRestarts fires'
    interval: 1m
    input_series:
      - series: 'serasi_starts_last_hour{instance="a"}'
        values: '4x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiRestarts
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The node starts again and again'
              ringkasan: 'Server berulang kali dijalankan ulang'
              langkah: 'journalctl -u serasi -b -n 100 --no-pager'
              runbook: 'journalctl -u serasi -b -n 100 --no-pager'
  - name: 'SerasiRestarts is silent'
    interval: 1m
    input_series:
      - series: 'serasi_starts_last_hour{instance="a"}'
        values: '3x20'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiRestarts
        exp_alerts: []
  - name: 'SerasiSealKeyOld fires'
    interval: 1m
    input_series:
      - series: 'serasi_sealing_key_age_seconds{instance="a"}'
        values: '691201x400'
    alert_rule_test:
      - eval_time: 380m
        alertname: SerasiSealKeyOld
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'The sealing key is older than eight days'
              ringkasan: 'Kunci segel lebih tua dari delapan hari'
              langkah: 'Kunci berganti sendiri bila catatan antarbalai terjangkau: lihat SerasiNoLeader, SerasiHalted.'
              runbook: 'It changes by itself when the ledger can be reached: see SerasiNoLeader, SerasiHalted.'
  - name: 'SerasiSealKeyOld is silent'
    interval: 1m
    input_series:
      - series: 'serasi_sealing_key_age_seconds{instance="a"}'
        values: '691200x400'
    alert_rule_test:
      - eval_time: 380m
        alertname: SerasiSealKeyOld
        exp_alerts: []
  - name: 'SerasiSignInsRefused fires'
    interval: 1m
    input_series:
      - series: 'serasi_sign_ins_total{instance="a",outcome="refused"}'
        values: '0+5x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiSignInsRefused
        exp_alerts:
          - exp_labels:
              instance: 'a'
              outcome: 'refused'
              severity: 'warning'
            exp_annotations:
              summary: 'Many sign-ins are refused'
              ringkasan: 'Banyak percobaan masuk ditolak'
              langkah: 'Minta kepala balai atau PPDP menjalankan: serasi audit; seseorang menebak sandi, atau sebuah token kedaluwarsa.'
              runbook: 'Have the head or the data protection officer run: serasi audit; somebody guesses passwords, or a token has expired.'
  - name: 'SerasiSignInsRefused is silent'
    interval: 1m
    input_series:
      - series: 'serasi_sign_ins_total{instance="a",outcome="refused"}'
        values: '0+1x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiSignInsRefused
        exp_alerts: []
  - name: 'SerasiStrangers fires'
    interval: 1m
    input_series:
      - series: 'serasi_port_refused_total{instance="a",reason="stranger"}'
        values: '0+5x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiStrangers
        exp_alerts:
          - exp_labels:
              instance: 'a'
              reason: 'stranger'
              severity: 'warning'
            exp_annotations:
              summary: 'Strangers knock at the port between balai'
              ringkasan: 'Orang asing mengetuk port antar-balai'
              langkah: 'Batasi port itu di dinding api pada alamat balai.'
              runbook: 'Limit that port in the firewall to the addresses of balai.'
  - name: 'SerasiStrangers is silent'
    interval: 1m
    input_series:
      - series: 'serasi_port_refused_total{instance="a",reason="stranger"}'
        values: '0+1x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: SerasiStrangers
        exp_alerts: []
  - name: 'SerasiNoSpareVoter fires'
    interval: 1m
    input_series:
      - series: 'serasi_raft_voters{instance="a"}'
        values: '5x30'
      - series: 'serasi_raft_voters_reachable{instance="a"}'
        values: '3x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiNoSpareVoter
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'One more voter down stops the ledger'
              ringkasan: 'Satu server inti lagi mati maka catatan antarbalai terhenti'
              langkah: 'Jangan matikan server mana pun. serasi member list: hidupkan server inti yang hilang dahulu.'
              runbook: 'Stop no node. serasi member list: bring the missing voters back first.'
  - name: 'SerasiNoSpareVoter is silent'
    interval: 1m
    input_series:
      - series: 'serasi_raft_voters{instance="a"}'
        values: '5x30'
      - series: 'serasi_raft_voters_reachable{instance="a"}'
        values: '4x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiNoSpareVoter
        exp_alerts: []
  - name: 'SerasiVoterAway fires'
    interval: 1m
    input_series:
      - series: 'serasi_raft_voters{instance="a"}'
        values: '5x30'
      - series: 'serasi_raft_voters_reachable{instance="a"}'
        values: '4x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiVoterAway
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'A voter has not been heard'
              ringkasan: 'Sebuah server inti tidak tersambung'
              langkah: 'serasi member list menyebut balai mana. Listrik, jaringan, atau servernya? Server inti diganti otomatis setelah 15 menit.'
              runbook: 'serasi member list names it. Power, network or node? Its seat moves by itself after 15 minutes.'
  - name: 'SerasiVoterAway is silent'
    interval: 1m
    input_series:
      - series: 'serasi_raft_voters{instance="a"}'
        values: '5x30'
      - series: 'serasi_raft_voters_reachable{instance="a"}'
        values: '5x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiVoterAway
        exp_alerts: []
  - name: 'Voters that are off as planned cause no alert'
    interval: 1m
    input_series:
      - series: 'serasi_raft_voters{instance="a"}'
        values: '3x30'
      - series: 'serasi_raft_voters_reachable{instance="a"}'
        values: '1x30'
      - series: 'serasi_raft_voters_off{instance="a"}'
        values: '2x30'
      - series: 'serasi_raft_has_leader{instance="a"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiVoterAway
        exp_alerts: []
      - eval_time: 20m
        alertname: SerasiNoLeader
        exp_alerts: []
  - name: 'SerasiSplitView fires'
    interval: 1m
    input_series:
      - series: 'serasi_gossip_members_alive{instance="a"}'
        values: '1x30'
      - series: 'serasi_raft_voters_reachable{instance="a"}'
        values: '5x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiSplitView
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'Gossip and calls disagree about who is there'
              ringkasan: 'Gosip dan panggilan berbeda pendapat tentang siapa yang hidup'
              langkah: 'Dinding api memutus sebagian lalu lintas di port antar-balai? serasi_port_refused_total.'
              runbook: 'Does a firewall cut part of the traffic on the port between balai? serasi_port_refused_total.'
  - name: 'SerasiSplitView is silent'
    interval: 1m
    input_series:
      - series: 'serasi_gossip_members_alive{instance="a"}'
        values: '4x30'
      - series: 'serasi_raft_voters_reachable{instance="a"}'
        values: '5x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiSplitView
        exp_alerts: []
  - name: 'SerasiDiskLow fires'
    interval: 1m
    input_series:
      - series: 'serasi_disk_free_bytes{instance="a"}'
        values: '19x30'
      - series: 'serasi_disk_total_bytes{instance="a"}'
        values: '100x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiDiskLow
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'Less than 20 % of the disk is free'
              ringkasan: 'Sisa disk kurang dari 20 %'
              langkah: 'df -h; hapus cadangan lama di disk itu, atau perbesar.'
              runbook: 'df -h; take old backups off that disk, or enlarge it.'
  - name: 'SerasiDiskLow is silent'
    interval: 1m
    input_series:
      - series: 'serasi_disk_free_bytes{instance="a"}'
        values: '21x30'
      - series: 'serasi_disk_total_bytes{instance="a"}'
        values: '100x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiDiskLow
        exp_alerts: []
  - name: 'SerasiDiskVeryLow fires'
    interval: 1m
    input_series:
      - series: 'serasi_disk_free_bytes{instance="a"}'
        values: '9x30'
      - series: 'serasi_disk_total_bytes{instance="a"}'
        values: '100x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiDiskVeryLow
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'critical'
            exp_annotations:
              summary: 'Less than 10 % of the disk is free'
              ringkasan: 'Sisa disk kurang dari 10 %'
              langkah: 'Segera: di bawah min-free server berhenti menulis. df -h.'
              runbook: 'Now: below min-free the node stops writing. df -h.'
  - name: 'SerasiDiskVeryLow is silent'
    interval: 1m
    input_series:
      - series: 'serasi_disk_free_bytes{instance="a"}'
        values: '11x30'
      - series: 'serasi_disk_total_bytes{instance="a"}'
        values: '100x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: SerasiDiskVeryLow
        exp_alerts: []
  - name: 'SerasiPagesSlow fires'
    interval: 1m
    input_series:
      - series: 'serasi_request_seconds_bucket{instance="a",le="0.5"}'
        values: '0+1x60'
      - series: 'serasi_request_seconds_bucket{instance="a",le="1"}'
        values: '0+100x60'
      - series: 'serasi_request_seconds_bucket{instance="a",le="+Inf"}'
        values: '0+100x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: SerasiPagesSlow
        exp_alerts:
          - exp_labels:
              instance: 'a'
              severity: 'warning'
            exp_annotations:
              summary: 'Pages take more than half a second (p95)'
              ringkasan: 'Halaman lebih dari setengah detik (p95)'
              langkah: 'Memori atau disk? serasi doctor.'
              runbook: 'Memory or disk? serasi doctor.'
  - name: 'SerasiPagesSlow is silent'
    interval: 1m
    input_series:
      - series: 'serasi_request_seconds_bucket{instance="a",le="0.05"}'
        values: '0+100x60'
      - series: 'serasi_request_seconds_bucket{instance="a",le="1"}'
        values: '0+100x60'
      - series: 'serasi_request_seconds_bucket{instance="a",le="+Inf"}'
        values: '0+100x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: SerasiPagesSlow
        exp_alerts: []
  - name: 'SerasiBalaiIll fires'
    interval: 1m
    input_series:
      - series: 'serasi_incident_member{instance="a",balai="MGL",member="MGL",code="disk.full",severity="critical"}'
        values: '1+0x60'
      - series: 'serasi_incident_member{instance="b",balai="MGL",member="MGL",code="disk.full",severity="critical"}'
        values: '1+0x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: SerasiBalaiIll
        exp_alerts:
          - exp_labels:
              balai: 'MGL'
              code: 'disk.full'
              severity: 'critical'
            exp_annotations:
              summary: 'A critical fault, disk.full, at MGL'
              ringkasan: 'Gangguan kritis, disk.full, di MGL'
              langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
              runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
  - name: 'SerasiBalaiIll is silent'
    interval: 1m
    input_series:
      - series: 'serasi_incident_member{instance="a",balai="MGL",member="MGL",code="disk.full",severity="critical"}'
        values: '0 1 1 0+0x57'
      - series: 'serasi_incident_member{instance="b",balai="MGL",member="MGL",code="disk.full",severity="critical"}'
        values: '0 1 1 0+0x57'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiBalaiIll
        exp_alerts: []
  - name: 'SerasiBalaiToMend fires'
    interval: 1m
    input_series:
      - series: 'serasi_incident_member{instance="a",balai="MGL",member="MGL",code="backup.old",severity="warning"}'
        values: '1+0x60'
      - series: 'serasi_incident_member{instance="b",balai="MGL",member="MGL",code="backup.old",severity="warning"}'
        values: '1+0x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: SerasiBalaiToMend
        exp_alerts:
          - exp_labels:
              balai: 'MGL'
              code: 'backup.old'
              severity: 'warning'
            exp_annotations:
              summary: 'Something to fix, backup.old, at MGL'
              ringkasan: 'Ada yang perlu perhatian, backup.old, di MGL'
              langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
              runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
  - name: 'SerasiBalaiToMend is silent'
    interval: 1m
    input_series:
      - series: 'serasi_incident_member{instance="a",balai="MGL",member="MGL",code="backup.old",severity="warning"}'
        values: '0 1 1 0+0x57'
      - series: 'serasi_incident_member{instance="b",balai="MGL",member="MGL",code="backup.old",severity="warning"}'
        values: '0 1 1 0+0x57'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiBalaiToMend
        exp_alerts: []
  - name: 'SerasiBalaiIll names each member of a regional outage'
    interval: 1m
    input_series:
      - series: 'serasi_incident_member{instance="a",balai="several",member="PLU",code="peer.silent",severity="critical",shared="all on Sulawesi"}'
        values: '1+0x60'
      - series: 'serasi_incident_member{instance="a",balai="several",member="GWA",code="peer.silent",severity="critical",shared="all on Sulawesi"}'
        values: '1+0x60'
      - series: 'serasi_incident_member{instance="a",balai="several",member="MND",code="peer.silent",severity="critical",shared="all on Sulawesi"}'
        values: '1+0x60'
      - series: 'serasi_incident_member{instance="b",balai="several",member="GWA",code="peer.silent",severity="critical",shared="all on Sulawesi"}'
        values: '1+0x60'
    alert_rule_test:
      - eval_time: 10m
        alertname: SerasiBalaiIll
        exp_alerts:
          - exp_labels:
              balai: 'GWA'
              code: 'peer.silent'
              severity: 'critical'
            exp_annotations:
              summary: 'A critical fault, peer.silent, at GWA (all on Sulawesi)'
              ringkasan: 'Gangguan kritis, peer.silent, di GWA'
              langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
              runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
          - exp_labels:
              balai: 'MND'
              code: 'peer.silent'
              severity: 'critical'
            exp_annotations:
              summary: 'A critical fault, peer.silent, at MND (all on Sulawesi)'
              ringkasan: 'Gangguan kritis, peer.silent, di MND'
              langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
              runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
          - exp_labels:
              balai: 'PLU'
              code: 'peer.silent'
              severity: 'critical'
            exp_annotations:
              summary: 'A critical fault, peer.silent, at PLU (all on Sulawesi)'
              ringkasan: 'Gangguan kritis, peer.silent, di PLU'
              langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
              runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
  - name: 'SerasiBalaiIll lasts while the fault spreads'
    interval: 1m
    input_series:
      - series: 'serasi_incident_member{instance="a",balai="GWA",member="GWA",code="disk.low",severity="critical"}'
        values: '1+0x39 stale'
      - series: 'serasi_incident_member{instance="a",balai="several",member="GWA",code="disk.low",severity="critical"}'
        values: '_x40 1+0x20'
      - series: 'serasi_incident_member{instance="a",balai="several",member="BTR",code="disk.low",severity="critical"}'
        values: '_x40 1+0x20'
    alert_rule_test:
      - eval_time: 42m
        alertname: SerasiBalaiIll
        exp_alerts:
          - exp_labels:
              balai: 'GWA'
              code: 'disk.low'
              severity: 'critical'
            exp_annotations:
              summary: 'A critical fault, disk.low, at GWA'
              ringkasan: 'Gangguan kritis, disk.low, di GWA'
              langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
              runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
  - name: 'SerasiBalaiToMend lasts while the fault spreads'
    interval: 1m
    input_series:
      - series: 'serasi_incident_member{instance="a",balai="GWA",member="GWA",code="disk.low",severity="warning"}'
        values: '1+0x39 stale'
      - series: 'serasi_incident_member{instance="a",balai="several",member="GWA",code="disk.low",severity="warning"}'
        values: '_x40 1+0x20'
      - series: 'serasi_incident_member{instance="a",balai="several",member="BTR",code="disk.low",severity="warning"}'
        values: '_x40 1+0x20'
    alert_rule_test:
      - eval_time: 42m
        alertname: SerasiBalaiToMend
        exp_alerts:
          - exp_labels:
              balai: 'GWA'
              code: 'disk.low'
              severity: 'warning'
            exp_annotations:
              summary: 'Something to fix, disk.low, at GWA'
              ringkasan: 'Ada yang perlu perhatian, disk.low, di GWA'
              langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
              runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
  - name: 'SerasiBalaiHandoffsLate fires'
    interval: 1m
    input_series:
      - series: 'serasi_balai_handoffs_late{instance="a",balai="MGL"}'
        values: '1+0x60'
      - series: 'serasi_balai_handoffs_late{instance="b",balai="MGL"}'
        values: '1+0x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: SerasiBalaiHandoffsLate
        exp_alerts:
          - exp_labels:
              balai: 'MGL'
              severity: 'warning'
            exp_annotations:
              summary: 'Handoffs to MGL are late'
              ringkasan: 'Rujukan ke MGL telat'
              langkah: 'Telepon balai itu; /pantau menyebut pengirimnya dan sejak kapan.'
              runbook: 'Telephone that balai; /pantau says who sent them, and since when.'
  - name: 'SerasiBalaiHandoffsLate is silent'
    interval: 1m
    input_series:
      - series: 'serasi_balai_handoffs_late{instance="a",balai="MGL"}'
        values: '0 1 1 0+0x57'
      - series: 'serasi_balai_handoffs_late{instance="b",balai="MGL"}'
        values: '0 1 1 0+0x57'
    alert_rule_test:
      - eval_time: 2m
        alertname: SerasiBalaiHandoffsLate
        exp_alerts: []
  - name: 'SerasiReadinessOpen fires'
    interval: 1m
    input_series:
      - series: 'serasi_readiness_item{instance="a",item="backup",state="ok"}'
        values: '0x70'
    alert_rule_test:
      - eval_time: 65m
        alertname: SerasiReadinessOpen
        exp_alerts:
          - exp_labels:
              instance: 'a'
              item: 'backup'
              severity: 'warning'
            exp_annotations:
              summary: 'The item backup of the readiness list is open'
              ringkasan: 'Butir backup di daftar kesiapan belum beres'
              langkah: 'serasi doctor menyebut siapa yang harus bertindak dan langkahnya.'
              runbook: 'serasi doctor says who must act, and the next step.'
  - name: 'SerasiReadinessOpen is silent'
    interval: 1m
    input_series:
      - series: 'serasi_readiness_item{instance="a",item="backup",state="ok"}'
        values: '1x70'
    alert_rule_test:
      - eval_time: 65m
        alertname: SerasiReadinessOpen
        exp_alerts: []
  - name: 'SerasiBalaiUnready fires'
    interval: 1m
    input_series:
      - series: 'serasi_balai_readiness{instance="a",balai="MGL"}'
        values: '0x70'
    alert_rule_test:
      - eval_time: 65m
        alertname: SerasiBalaiUnready
        exp_alerts:
          - exp_labels:
              balai: 'MGL'
              severity: 'warning'
            exp_annotations:
              summary: 'The readiness list of MGL has open items'
              ringkasan: 'Daftar kesiapan MGL belum beres'
              langkah: 'Minta admin IT balai itu menjalankan serasi doctor.'
              runbook: 'Ask the IT admin of that balai to run serasi doctor.'
  - name: 'SerasiBalaiUnready is silent'
    interval: 1m
    input_series:
      - series: 'serasi_balai_readiness{instance="a",balai="MGL"}'
        values: '1x70'
    alert_rule_test:
      - eval_time: 65m
        alertname: SerasiBalaiUnready
        exp_alerts: []
