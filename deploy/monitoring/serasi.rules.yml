# Recording and alert rules of a SERASI federation. Each alert carries its first
# steps, in Indonesian and English. the .test.yml files beside it test them:
# promtool test rules serasi.test.yml serasi.days.test.yml
#
# keep_firing_for needs Prometheus 2.42. It carries an alert over a restart of the node, which ends all its series.
# An alert that mutes others in alertmanager.yml is kept longer than they are, so that none is mailed as it ends.
groups:
  - name: serasi-figures
    rules:
      - record: serasi:request_seconds:p95
        expr: 'histogram_quantile(0.95, sum by (instance, le) (rate(serasi_request_seconds_bucket[5m])))'
      - record: serasi:port_bytes:day
        expr: 'sum by (instance, protocol, direction) (increase(serasi_port_bytes_total[1d]))'
      - record: serasi:voters:spare
        expr: 'serasi_raft_voters_reachable - floor(serasi_raft_voters / 2) - 1'
      - record: serasi:disk:free_ratio
        expr: 'serasi_disk_free_bytes / serasi_disk_total_bytes'
  - name: serasi-alerts
    rules:
      - alert: SerasiDown
        expr: 'up{job="serasi"} == 0'
        for: 5m
        keep_firing_for: 15m
        labels:
          severity: critical
        annotations:
          summary: 'The node does not answer'
          ringkasan: 'Server tidak menjawab'
          langkah: 'Di komputer balai itu: systemctl status serasi; journalctl -u serasi -n 50; serasi doctor --lang id. Bila berhenti: systemctl start serasi. Bila berjalan, perbarui token Prometheus.'
          runbook: 'On that machine: systemctl status serasi, journalctl -u serasi -n 50, serasi doctor. If it stopped: systemctl start serasi. If it runs, renew the token of Prometheus.'
      - alert: SerasiNotReady
        expr: 'serasi_ready == 0 unless 2 * (serasi_raft_voters_off > 0) >= serasi_raft_voters'
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The node answers and is not ready'
          ringkasan: 'Server menjawab tetapi belum siap'
          langkah: 'serasi doctor menyebut sebabnya dan langkah pertama.'
          runbook: 'serasi doctor names the cause and the first step.'
      - alert: SerasiHealthCritical
        expr: 'serasi_health_check{severity="critical"} == 1'
        for: 2m
        keep_firing_for: 15m
        labels:
          severity: critical
        annotations:
          summary: 'The check {{ $labels.code }} has found a critical fault'
          ringkasan: 'Pemeriksaan {{ $labels.code }} menemukan gangguan kritis'
          langkah: 'serasi doctor; halaman /pantau memperlihatkan sebab, dampak, dan langkah pertama.'
          runbook: 'serasi doctor; the page /pantau shows cause, impact and first step.'
      - alert: SerasiHealthWarning
        expr: 'serasi_health_check{severity="warning",code!~"(peer|voter).silent"} == 1'
        for: 30m
        keep_firing_for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'The check {{ $labels.code }} has warned for half an hour'
          ringkasan: 'Pemeriksaan {{ $labels.code }} menemukan sebab selama setengah jam'
          langkah: 'serasi doctor menyebut langkah pertama; tidak perlu malam ini.'
          runbook: 'serasi doctor names the first step; it can wait until morning.'
      - alert: SerasiReadinessOpen
        expr: 'max by (instance, item) (serasi_readiness_item{state=~"ok|not-applicable"}) == 0'
        for: 1h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The item {{ $labels.item }} of the readiness list is open'
          ringkasan: 'Butir {{ $labels.item }} di daftar kesiapan belum beres'
          langkah: 'serasi doctor menyebut siapa yang harus bertindak dan langkahnya.'
          runbook: 'serasi doctor says who must act, and the next step.'
      - alert: SerasiNoLeader
        expr: 'serasi_raft_has_leader == 0 unless 2 * (serasi_raft_voters_off > 0) >= serasi_raft_voters'
        for: 2m
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'No leader is known; handoffs wait in the outbox'
          ringkasan: 'Tidak ada pemimpin; serah terima menunggu di kotak keluar'
          langkah: 'Kerja lokal jalan terus. serasi status menyebut server inti yang hilang dan nomor teleponnya. Bila hilang untuk selamanya: serasi restore.'
          runbook: 'Local work goes on. serasi status names the missing voters, and whom to phone. If they are lost for good: serasi restore.'
      - alert: SerasiNoSpareVoter
        expr: '(serasi_raft_voters_reachable - floor(serasi_raft_voters / 2) - 1) == 0 and serasi_raft_voters >= 3 unless serasi_raft_voters_reachable + serasi_raft_voters_off >= serasi_raft_voters'
        for: 10m
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'One more voter down stops the ledger'
          ringkasan: 'Satu server inti lagi mati maka catatan antarbalai terhenti'
          langkah: 'Jangan matikan server mana pun. serasi member list: hidupkan server inti yang hilang dahulu.'
          runbook: 'Stop no node. serasi member list: bring the missing voters back first.'
      - alert: SerasiVoterAway
        expr: 'serasi_raft_voters_reachable < serasi_raft_voters unless serasi_raft_voters_reachable + serasi_raft_voters_off >= serasi_raft_voters'
        for: 10m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'A voter has not been heard'
          ringkasan: 'Sebuah server inti tidak tersambung'
          langkah: 'serasi member list menyebut balai mana. Listrik, jaringan, atau servernya? Server inti diganti otomatis setelah 15 menit.'
          runbook: 'serasi member list names it. Power, network or node? Its seat moves by itself after 15 minutes.'
      - alert: SerasiElections
        expr: 'serasi_raft_elections_last_hour > 3'
        for: 10m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The leader changes too often'
          ringkasan: 'Pemimpin terlalu sering berganti'
          langkah: 'Disk lambat atau jaringan putus-putus di server inti: lihat SerasiSlowDisk dan serasi_peer_round_trip_seconds. Pakai profile: wan.'
          runbook: 'A slow disk or a flapping line at a voter: see SerasiSlowDisk and serasi_peer_round_trip_seconds. Use profile: wan.'
      - alert: SerasiLeaderFar
        expr: 'serasi_raft_last_contact_seconds > 5 unless 2 * (serasi_raft_voters_off > 0) >= serasi_raft_voters'
        for: 2m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The leader was last heard more than half a lease ago'
          ringkasan: 'Pemimpin lama tidak tersambung'
          langkah: 'serasi status; periksa jalur ke pemimpin.'
          runbook: 'serasi status; look at the line to the leader.'
      - alert: SerasiLagging
        expr: 'serasi_ledger_lag_entries > 1000'
        for: 15m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The node is behind the ledger'
          ringkasan: 'Server tertinggal dari catatan antarbalai'
          langkah: 'Biasanya jalur lambat setelah lama putus: biarkan mengejar. Bila tidak berkurang: serasi doctor.'
          runbook: 'Usually a slow line after a long cut: let it catch up. If it does not shrink: serasi doctor.'
      - alert: SerasiUnread
        expr: 'serasi_ledger_unread_events > 100'
        for: 15m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Events of the ledger are not taken into node.db'
          ringkasan: 'Peristiwa catatan antarbalai belum masuk ke node.db'
          langkah: 'serasi doctor; disk penuh?'
          runbook: 'serasi doctor; is the disk full?'
      - alert: SerasiCommitSlow
        expr: 'serasi_ledger_commit_p99_seconds > 2'
        for: 15m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Commits take more than two seconds'
          ringkasan: 'Komit lebih dari dua detik'
          langkah: 'Disk server inti (SerasiSlowDisk) atau jalur antarserver inti.'
          runbook: 'The voters'' disks (SerasiSlowDisk) or the lines between them.'
      - alert: SerasiDiverged
        expr: 'serasi_ledger_diverged == 1'
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'Most voters tell another history than this node'
          ringkasan: 'Sejarah catatan antarbalai di server ini berbeda dari mayoritas'
          langkah: 'Segera. Jangan salin atau pulihkan folder data apa pun. serasi ledger verify di sini dan di satu server inti; lalu panduan, "Sejarah berbeda".'
          runbook: 'At once. Copy or restore no data folder. serasi ledger verify here and at a voter; then the guide, "Histories differ".'
      - alert: SerasiHalted
        expr: 'serasi_ledger_halted == 1'
        for: 1m
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'The ledger is no longer followed here'
          ringkasan: 'Catatan antarbalai terhenti di sini'
          langkah: 'serasi status menyebut sebabnya: versi baru berlaku (perbarui paket) atau disk rusak (serasi restore).'
          runbook: 'serasi status says why: a newer version in force (upgrade) or a broken disk (serasi restore).'
      - alert: SerasiOutboxOld
        expr: 'serasi_outbox_oldest_seconds > 4 * 3600 unless 2 * (serasi_raft_voters_off > 0) >= serasi_raft_voters'
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'A handoff has waited for the ledger for four hours'
          ringkasan: 'Sebuah serah terima menunggu catatan antarbalai empat jam'
          langkah: 'serasi outbox; jaringan atau mayoritas? Tidak ada yang hilang.'
          runbook: 'serasi outbox; network or majority? Nothing is lost.'
      - alert: SerasiOutboxStuck
        expr: 'serasi_outbox_oldest_seconds > 24 * 3600 unless 2 * (serasi_raft_voters_off > 0) >= serasi_raft_voters'
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'A handoff has waited for the ledger for a day'
          ringkasan: 'Sebuah serah terima menunggu catatan antarbalai sehari'
          langkah: 'Beri tahu kepala balai: telepon balai tujuan. serasi outbox; serasi doctor.'
          runbook: 'Tell the head of the balai to call the destination. serasi outbox; serasi doctor.'
      - alert: SerasiOutboxUndecided
        expr: 'serasi_outbox_undecided > 0'
        for: 1h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'After a restore, somebody must decide about commands'
          ringkasan: 'Setelah pemulihan, ada perintah yang harus diputuskan orang'
          langkah: 'serasi outbox; kepala balai memutuskan satu per satu.'
          runbook: 'serasi outbox; the head decides each.'
      - alert: SerasiPacketSlow
        expr: 'serasi_packets_oldest_seconds > 4 * 3600'
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'A file has been under way for four hours'
          ringkasan: 'Sebuah berkas sudah empat jam di jalan'
          langkah: 'Jalur ke balai asal? serasi handoff list. Pengiriman berlanjut dari bagian terakhir.'
          runbook: 'The line to its source? serasi handoff list. It goes on where it stopped.'
      - alert: SerasiAnswersOverdue
        expr: 'serasi_answers_overdue > 0'
        for: 1h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Offers to this balai are unanswered for two working days'
          ringkasan: 'Rujukan masuk belum dijawab dua hari kerja'
          langkah: 'Beri tahu kepala balai: halaman Rujukan.'
          runbook: 'Tell the head of the balai: the page Rujukan.'
      - alert: SerasiSplitView
        expr: 'serasi_gossip_members_alive + 1 < serasi_raft_voters_reachable'
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Gossip and calls disagree about who is there'
          ringkasan: 'Gosip dan panggilan berbeda pendapat tentang siapa yang hidup'
          langkah: 'Dinding api memutus sebagian lalu lintas di port antar-balai? serasi_port_refused_total.'
          runbook: 'Does a firewall cut part of the traffic on the port between balai? serasi_port_refused_total.'
      - alert: SerasiClock
        expr: 'abs(serasi_clock_offset_seconds) > 30'
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The clock is more than 30 s off the others'
          ringkasan: 'Jam meleset lebih dari 30 detik'
          langkah: 'timedatectl; hidupkan systemd-timesyncd atau chrony.'
          runbook: 'timedatectl; switch systemd-timesyncd or chrony on.'
      - alert: SerasiClockFar
        expr: 'abs(serasi_clock_offset_seconds) >= 60'
        for: 1m
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'The clock is a minute or more off, so sign-in refuses one-time codes'
          ringkasan: 'Jam meleset semenit atau lebih, sehingga kode sekali pakai ditolak'
          langkah: 'timedatectl; betulkan jam, jangan matikan server.'
          runbook: 'timedatectl; set the clock, do not stop the node.'
      - alert: SerasiBackupOld
        expr: 'serasi_backup_age_seconds > 26 * 3600 or serasi_backup_age_seconds < 0'
        for: 1h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'There is no backup of the last 26 hours'
          ringkasan: 'Tidak ada cadangan dalam 26 jam terakhir'
          langkah: 'serasi doctor menyebut apakah kunci pemulihan belum ada atau pencadangan gagal.'
          runbook: 'serasi doctor says whether the recovery key is missing or the backup fails.'
      - alert: SerasiBackupUnproven
        expr: 'serasi_backup_tested_age_seconds > 8 * 24 * 3600 or serasi_backup_tested_age_seconds < 0'
        for: 6h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'No backup was restored for a test in eight days'
          ringkasan: 'Delapan hari tanpa uji pemulihan'
          langkah: 'Buat cadangan di /cadangan; server mengujinya. Bila gagal, jalankan serasi doctor.'
          runbook: 'Make a backup at /cadangan; the node tests it. If that fails, run serasi doctor.'
      - alert: SerasiDiskLow
        expr: 'serasi_disk_free_bytes / serasi_disk_total_bytes < 0.20'
        for: 10m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Less than 20 % of the disk is free'
          ringkasan: 'Sisa disk kurang dari 20 %'
          langkah: 'df -h; hapus cadangan lama di disk itu, atau perbesar.'
          runbook: 'df -h; take old backups off that disk, or enlarge it.'
      - alert: SerasiDiskVeryLow
        expr: 'serasi_disk_free_bytes / serasi_disk_total_bytes < 0.10'
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'Less than 10 % of the disk is free'
          ringkasan: 'Sisa disk kurang dari 10 %'
          langkah: 'Segera: di bawah min-free server berhenti menulis. df -h.'
          runbook: 'Now: below min-free the node stops writing. df -h.'
      - alert: SerasiDiskFills
        expr: 'predict_linear(serasi_disk_free_bytes[12h], 7 * 24 * 3600) < 0'
        for: 1h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'At this rate the disk is full within seven days'
          ringkasan: 'Dengan laju ini disk penuh dalam tujuh hari'
          langkah: 'Apa yang tumbuh? du -sh /var/lib/serasi/*; journalctl --disk-usage.'
          runbook: 'What grows? du -sh /var/lib/serasi/*; journalctl --disk-usage.'
      - alert: SerasiSlowDisk
        expr: 'serasi_raft_log_append_p99_seconds > 0.5'
        for: 15m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Writing to the disk takes more than half a second'
          ringkasan: 'Menulis ke disk lebih dari setengah detik'
          langkah: 'Cadangan atau pemindai sedang berjalan? SMART disk? Server inti dengan disk lambat sebaiknya diganti.'
          runbook: 'A backup or scanner at work? The disk''s SMART? A voter with a slow disk had better not vote.'
      - alert: SerasiStoreStopped
        expr: 'serasi_store_stopped == 1'
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'node.db stopped after a failed write'
          ringkasan: 'node.db berhenti setelah gagal menulis'
          langkah: 'serasi doctor; journalctl -u serasi -n 50; disk rusak: serasi restore.'
          runbook: 'serasi doctor; journalctl -u serasi -n 50; broken disk: serasi restore.'
      - alert: SerasiStoreDamaged
        expr: 'serasi_store_damaged_places > 0'
        keep_firing_for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'Places of node.db do not open'
          ringkasan: 'Ada bagian node.db yang tidak terbuka'
          langkah: 'serasi doctor; serasi restore.'
          runbook: 'serasi doctor; serasi restore.'
      - alert: SerasiRestarts
        expr: 'serasi_starts_last_hour > 3'
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The node starts again and again'
          ringkasan: 'Server berulang kali dijalankan ulang'
          langkah: 'journalctl -u serasi -b -n 100 --no-pager'
          runbook: 'journalctl -u serasi -b -n 100 --no-pager'
      - alert: SerasiVersions
        expr: 'count(count by (version) (serasi_balai_info{version!=""})) > 1'
        for: 7d
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Two versions have run side by side for a week'
          ringkasan: 'Dua versi berjalan berdampingan selama seminggu'
          langkah: 'Perbarui server yang tertinggal: panduan, "Memperbarui".'
          runbook: 'Upgrade those that stayed behind: guide, "Upgrading".'
      - alert: SerasiSealKeyOld
        expr: 'serasi_sealing_key_age_seconds > 8 * 24 * 3600'
        for: 6h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The sealing key is older than eight days'
          ringkasan: 'Kunci segel lebih tua dari delapan hari'
          langkah: 'Kunci berganti sendiri bila catatan antarbalai terjangkau: lihat SerasiNoLeader, SerasiHalted.'
          runbook: 'It changes by itself when the ledger can be reached: see SerasiNoLeader, SerasiHalted.'
      - alert: SerasiApprovals
        expr: 'serasi_approvals_pending > 0'
        for: 24h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'A balai has waited a day for the officers'
          ringkasan: 'Sebuah balai menunggu admin pusat sehari'
          langkah: 'serasi member list; petugas: serasi approve KODE --officer officer.key setelah mencocokkan kode verifikasi lewat telepon.'
          runbook: 'serasi member list; officers: serasi approve CODE --officer officer.key after comparing the fingerprint by telephone.'
      - alert: SerasiSignInsRefused
        expr: 'increase(serasi_sign_ins_total{outcome=~"refused|throttled"}[15m]) > 30'
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Many sign-ins are refused'
          ringkasan: 'Banyak percobaan masuk ditolak'
          langkah: 'Minta kepala balai atau PPDP menjalankan: serasi audit; seseorang menebak sandi, atau sebuah token kedaluwarsa.'
          runbook: 'Have the head or the data protection officer run: serasi audit; somebody guesses passwords, or a token has expired.'
      - alert: SerasiStrangers
        expr: 'increase(serasi_port_refused_total{reason="stranger"}[1h]) > 100'
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Strangers knock at the port between balai'
          ringkasan: 'Orang asing mengetuk port antar-balai'
          langkah: 'Batasi port itu di dinding api pada alamat balai.'
          runbook: 'Limit that port in the firewall to the addresses of balai.'
      - alert: SerasiPagesSlow
        expr: 'serasi:request_seconds:p95 > 0.5'
        for: 15m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Pages take more than half a second (p95)'
          ringkasan: 'Halaman lebih dari setengah detik (p95)'
          langkah: 'Memori atau disk? serasi doctor.'
          runbook: 'Memory or disk? serasi doctor.'
  # About every balai, as any one node knows it. Where several nodes are scraped, a fault is still one alert.
  - name: serasi-federation
    rules:
      # One alert for each member and code. Its labels never change, so it lasts as long as its fault.
      # alertmanager.yml makes one message of the alerts with the same code.
      - alert: SerasiBalaiIll
        expr: 'max by (balai, code) (label_replace(serasi_incident_member{severity="critical"}, "balai", "$1", "member", "(.+)")) == 1'
        for: 5m
        keep_firing_for: 15m
        labels:
          severity: critical
        annotations:
          summary: 'A critical fault, {{ $labels.code }}, at {{ $labels.balai }}{{ range printf "max by (shared) (serasi_incident_member{member=%q,code=%q,severity=\"critical\",shared!=\"\"})" $labels.balai $labels.code | query | sortByLabel "shared" }} ({{ .Labels.shared }}){{ end }}'
          ringkasan: 'Gangguan kritis, {{ $labels.code }}, di {{ $labels.balai }}'
          langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
          runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
      - alert: SerasiBalaiToMend
        expr: 'max by (balai, code) (label_replace(serasi_incident_member{severity="warning"}, "balai", "$1", "member", "(.+)")) == 1'
        for: 30m
        keep_firing_for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Something to fix, {{ $labels.code }}, at {{ $labels.balai }}{{ range printf "max by (shared) (serasi_incident_member{member=%q,code=%q,severity=\"warning\",shared!=\"\"})" $labels.balai $labels.code | query | sortByLabel "shared" }} ({{ .Labels.shared }}){{ end }}'
          ringkasan: 'Ada yang perlu perhatian, {{ $labels.code }}, di {{ $labels.balai }}'
          langkah: 'Buka /pantau, atau jalankan serasi watch: di sana ada langkah pertama dan nomor teleponnya.'
          runbook: 'Open /pantau, or run serasi watch: it has the first step and whom to telephone.'
      - alert: SerasiBalaiHandoffsLate
        expr: 'max by (balai) (serasi_balai_handoffs_late) > 0'
        for: 30m
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Handoffs to {{ $labels.balai }} are late'
          ringkasan: 'Rujukan ke {{ $labels.balai }} telat'
          langkah: 'Telepon balai itu; /pantau menyebut pengirimnya dan sejak kapan.'
          runbook: 'Telephone that balai; /pantau says who sent them, and since when.'
      - alert: SerasiBalaiUnready
        expr: 'min by (balai) (serasi_balai_readiness) == 0'
        for: 1h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The readiness list of {{ $labels.balai }} has open items'
          ringkasan: 'Daftar kesiapan {{ $labels.balai }} belum beres'
          langkah: 'Minta admin IT balai itu menjalankan serasi doctor.'
          runbook: 'Ask the IT admin of that balai to run serasi doctor.'
