# Prometheus alert rules for what hactld writes with [metrics] textfile in hactl.conf(5).
# prometheus.yml:
#   rule_files: [/usr/share/hactl/prometheus/hactl.rules.yml]
groups:
  - name: hactl
    rules:
      # Where hactld has ended, or hangs, node_exporter goes on telling its last numbers: they count no more.
      - record: hactl:silent
        expr: time() - hactl_written_timestamp_seconds > 120
      - alert: HactlNoLeader
        expr: (count(hactl_leader == 1 unless on(instance, job) hactl:silent) or vector(0)) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The hactl cluster has no leader
          description: Drains, load balancing and evacuations are suspended. Pacemaker still recovers VMs. Run 'hactl status'.
      - alert: HactlHostWithoutQuorum
        expr: hactl_quorate == 0 unless on(instance, job) hactl:silent
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no quorum"
          description: The host may be fenced, or its VMs may be stopped. Run 'hactl quorum status'.
      - alert: HactlHostOffline
        expr: hactl_node_online == 0 unless on(instance, job) hactl:silent
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is offline"
      - alert: HactlHostNotFenceable
        expr: hactl_node_fenceable == 0 unless on(instance, job) hactl:silent
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} cannot be fenced"
          description: If the host fails, its VMs will not be recovered. Run 'hactl fence check'.
      - alert: HactlHardwareFailing
        expr: hactl_node_hardware_grade == 4 unless on(instance, job) hactl:silent
        labels: {severity: critical}
        annotations:
          summary: The hardware of {{ $labels.node }} is failing
          description: "The host is being evacuated. Run 'hactl alert show {{ $labels.node }}' to see the faults."
      - alert: HactlHardwareDegraded
        expr: hactl_node_hardware_grade == 3 unless on(instance, job) hactl:silent
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The hardware of {{ $labels.node }} is degraded
          description: "hactl avoids placing VMs on the host. Run 'hactl alert show {{ $labels.node }}' to see the faults."
      - alert: HactlCriticalAlertMuted
        expr: hactl_node_critical_alerts_muted > 0 unless on(instance, job) hactl:silent
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A critical hardware alert of {{ $labels.node }} is muted
          description: "hactl does not evacuate the host for it. Run 'hactl alert show {{ $labels.node }}' to see the faults."
      - alert: HactlEvacuationHeld
        expr: increase(hactl_events_total{kind="evacuation-held"}[15m]) > 0
        labels: {severity: critical}
        annotations:
          summary: The evacuation of a host with failing hardware is on hold
          description: hactl migrates no VMs off the host until an admin intervenes. Run 'hactl health' to see why.
      - alert: HactlVmsMissing
        expr: hactl_vms_missing > 0 unless on(instance, job) hactl:silent
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} VMs should be running but are not"
          description: Run 'hactl explain VM' to see why.
      - alert: HactlVmBroken
        expr: hactl_vms{state="io-error"} + ignoring(state) hactl_vms{state="crashed"} > 0 unless on(instance, job) hactl:silent
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} VMs have crashed, or are paused on an I/O error"
      - alert: HactlConcern
        expr: hactl_concerns{severity="error"} > 0 unless on(instance, job) hactl:silent
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A periodic check has found an error that puts VMs at risk
          description: Nothing has failed yet. Run 'hactl status' to see the problem and its remedy.
      - alert: HactlBackupOverdue
        expr: hactl_backups_overdue > 0 unless on(instance, job) hactl:silent
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Scheduled backups of VMs are overdue
          description: Run 'hactl status' to see which VMs and why.
      - alert: HactlMovesFail
        expr: increase(hactl_events_total{kind="move-failed"}[15m]) > 3
        labels: {severity: warning}
        annotations:
          summary: Live migrations are failing repeatedly
          description: Run 'hactl events' to see the reasons.
      - alert: HactlAlarm
        expr: increase(hactl_events_total{kind="alarm"}[15m]) > 0
        labels: {severity: critical}
        annotations:
          summary: hactl has raised an alarm because one of its guarantees is at risk
          description: Run 'hactl events' to see the alarm.
