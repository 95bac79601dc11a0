# One cause is one mail. Prometheus raises an alert for each balai, and for each effect that a metric shows.
# The routes put the alerts of one cause together, and the inhibit rules mute its effects.
# Enter your own mail server and addresses.
global:
  smtp_smarthost: mail.balai.example:587
  smtp_from: serasi@balai.example
receivers:
  - name: it-admin
    email_configs:
      - to: it@balai.example
        send_resolved: true
        headers:
          Subject: >-
            [{{ .Status | toUpper }}] SERASI:
            {{ range $i, $alert := or .Alerts.Firing .Alerts }}{{ if lt $i 4 }}{{ $alert.Annotations.summary }}. {{ end }}{{ end }}

route:
  receiver: it-admin
  group_by: [code]
  # The alerts of one cause fire up to three minutes apart.
  group_wait: 4m
  group_interval: 10m
  repeat_interval: 24h
  routes:
    # A lost majority and the balai that are silent. Those of a regional outage fall silent a little apart.
    - matchers: ['code=~"quorum.lost|peer.silent|voter.silent"']
      group_by: [severity]
      group_wait: 5m
      # If the end of an outage was muted, Alertmanager takes the next outage for the same one. It is mailed as a repetition.
      repeat_interval: 4h
    # The same holds for this node's own connection.
    - matchers: ['code=~"network.down|wan.cut|address.lost|member.out"']
      repeat_interval: 4h
    - matchers: ['alertname=~"SerasiReadinessOpen|SerasiBalaiUnready"']
      group_by: [severity]
    # These warnings wait for their cause, whose alert may take half an hour. If none comes, they are mailed.
    - matchers:
        - alertname=~"Serasi(NotReady|VoterAway|LeaderFar|DiskLow|SlowDisk|Clock|Restarts|Elections|Lagging|Unread|OutboxOld|PacketSlow)"
      group_by: [alertname]
      group_wait: 35m
    - matchers: ['code=""']
      group_by: [alertname]

# Alertmanager also mutes the end of a muted alert. So nothing counts as resolved only because it can no longer be seen.
inhibit_rules:
  # The node is down, or cut off from all others.
  # What it said of the other balai is muted only if it is the node on this machine, because Prometheus may scrape several.
  - source_matchers: ['alertname="SerasiDown"']
    target_matchers: ['alertname!="SerasiDown"']
    equal: [instance]
  - source_matchers: ['alertname="SerasiDown"', 'instance=~"127.0.0.1:.*"']
    target_matchers: ['alertname=~"Serasi(Balai.*|Versions)"']
  - source_matchers: [&cut-off 'code=~"network.down|wan.cut|address.lost|member.out"', 'instance=~"127.0.0.1:.*"']
    target_matchers: ['alertname=~"SerasiBalai.*"']
  - source_matchers: [*cut-off, &own-check 'alertname=~"SerasiHealth(Critical|Warning)"']
    target_matchers: ['code=~"quorum.lost|voter.silent|peer.ill|keeper.behind"']
    equal: [instance]
  - source_matchers: [*cut-off, *own-check]
    target_matchers: ['item=~"address|backup-peers|watched"']
    equal: [instance]

  # The ledger cannot be reached. SerasiOutboxStuck is never muted here, because it asks the head to phone.
  - source_matchers:
      - *own-check
      - code=~"network.down|wan.cut|address.lost|member.out|quorum.lost|group.leaderless|node.alone|node.returning|version.old"
    target_matchers:
      - &ledger-effects >-
        alertname=~"Serasi(NoLeader|NotReady|LeaderFar|VoterAway|NoSpareVoter|SplitView|Halted|Elections|Lagging|OutboxOld|PacketSlow|SealKeyOld)"
    equal: [instance]
  - source_matchers: [*own-check, 'code=~"ledger.*"', 'severity="critical"']
    target_matchers: [*ledger-effects]
    equal: [instance]

  # Another balai is silent, or has a critical fault.
  - source_matchers: ['alertname="SerasiBalaiIll"', 'code="peer.silent"']
    target_matchers: ['alertname=~"SerasiBalai.*"', 'code!="peer.silent"']
    equal: [balai]
  - source_matchers: ['alertname="SerasiBalaiIll"', 'code="peer.silent"']
    target_matchers: ['alertname=~"Serasi(VoterAway|NoSpareVoter)"']
  # A balai that lacks a backup peer for an hour is still mailed, as not ready.
  - source_matchers: ['alertname="SerasiBalaiIll"', 'code="peer.silent"']
    target_matchers: ['code="keeper.behind"']
  - source_matchers: ['alertname="SerasiBalaiIll"']
    target_matchers: [*own-check, 'code=~"peer.ill|peer.unwell"']

  # A warning has become critical.
  - source_matchers: ['severity="critical"', 'code!=""']
    target_matchers: ['severity="warning"']
    equal: [code, balai, instance]
  - source_matchers: ['code="disk.full"']
    target_matchers: ['code=~"disk.low|disk.filling"']
    equal: [balai, instance]

  # A metric repeats what one of the node's own checks has found.
  - source_matchers: [*own-check, 'code=~"disk.full|disk.low|disk.filling"']
    target_matchers: ['alertname=~"Serasi(DiskLow|DiskFills)"']
    equal: [instance]
  - source_matchers: [*own-check, 'code=~"disk.full|disk.low"', 'severity="critical"']
    target_matchers: ['alertname="SerasiDiskVeryLow"']
    equal: [instance]
  - source_matchers: [*own-check, 'code=~"disk.slow|disk.stalled"']
    target_matchers: ['alertname=~"Serasi(SlowDisk|CommitSlow)"']
    equal: [instance]
  - source_matchers: [*own-check, 'code=~"disk.full|disk.stalled|store.stopped|store.damaged"']
    target_matchers: ['alertname=~"Serasi(NotReady|StoreStopped|StoreDamaged|Unread)"']
    equal: [instance]
  - source_matchers: [*own-check, 'code=~"clock.off|clock.moved|clock.apart"']
    target_matchers: ['alertname=~"Serasi(Clock|ClockFar)"']
    equal: [instance]
  - source_matchers: [*own-check, 'code=~"backup.old|backup.unproven"']
    target_matchers: ['alertname=~"Serasi(BackupOld|BackupUnproven)"']
    equal: [instance]
  - {source_matchers: [*own-check, 'code="ledger.diverged"'], target_matchers: ['alertname="SerasiDiverged"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="ledger.behind"'], target_matchers: ['alertname="SerasiLagging"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="group.elections"'], target_matchers: ['alertname="SerasiElections"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="process.restarts"'], target_matchers: ['alertname="SerasiRestarts"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="inbox.behind"'], target_matchers: ['alertname="SerasiUnread"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="outbox.old"'], target_matchers: ['alertname="SerasiOutboxOld"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="outbox.undecided"'], target_matchers: ['alertname="SerasiOutboxUndecided"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="packet.waiting"'], target_matchers: ['alertname="SerasiPacketSlow"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="answers.overdue"'], target_matchers: ['alertname="SerasiAnswersOverdue"'], equal: [instance]}
  - {source_matchers: [*own-check, 'code="key.old"'], target_matchers: ['alertname="SerasiSealKeyOld"'], equal: [instance]}
