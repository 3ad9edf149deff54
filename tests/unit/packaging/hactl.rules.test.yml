# promtool test rules: what packaging/prometheus makes of the numbers that node_exporter tells.
rule_files: [../../../packaging/prometheus/hactl.rules.yml]
evaluation_interval: 30s
tests:
  - name: a cluster that is well
    interval: 30s
    input_series:
      - {series: 'hactl_leader{instance="node1", job="node"}', values: "1x40"}
      - {series: 'hactl_leader{instance="node2", job="node"}', values: "0x40"}
      - {series: 'hactl_written_timestamp_seconds{instance="node1", job="node"}', values: "0+30x40"}
      - {series: 'hactl_written_timestamp_seconds{instance="node2", job="node"}', values: "0+30x40"}
    alert_rule_test:
      - {eval_time: 15m, alertname: HactlNoLeader, exp_alerts: []}
  - name: no hactld runs any more, and the last leader's file stays
    interval: 30s
    input_series:
      - {series: 'hactl_leader{instance="node1", job="node"}', values: "1x40"}
      - {series: 'hactl_written_timestamp_seconds{instance="node1", job="node"}', values: "0+30x4 120x36"}
    alert_rule_test:
      - {eval_time: 2m, alertname: HactlNoLeader, exp_alerts: []}
      - &no_leader
        eval_time: 10m
        alertname: HactlNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: The hactl cluster has no leader
              description: Drains, load balancing and evacuations are suspended. Pacemaker still recovers VMs. Run 'hactl status'.
  - name: nobody tells anything
    interval: 30s
    input_series: [{series: 'up{instance="node1", job="node"}', values: "1x40"}]
    alert_rule_test: [*no_leader]
  - name: a host of an earlier version leads
    interval: 30s
    input_series: [{series: 'hactl_leader{instance="node1", job="node"}', values: "1x40"}]
    alert_rule_test:
      - {eval_time: 15m, alertname: HactlNoLeader, exp_alerts: []}
  - name: a former leader's numbers end
    interval: 30s
    input_series:
      - {series: 'hactl_vms_missing{instance="node1", job="node"}', values: "3x40"}
      - {series: 'hactl_written_timestamp_seconds{instance="node1", job="node"}', values: "0x40"}
      - {series: 'hactl_vms_missing{instance="node2", job="node"}', values: "2x40"}
      - {series: 'hactl_written_timestamp_seconds{instance="node2", job="node"}', values: "0+30x40"}
    alert_rule_test:
      - eval_time: 15m
        alertname: HactlVmsMissing
        exp_alerts:
          - exp_labels: {severity: critical, instance: node2, job: node}
            exp_annotations:
              summary: 2 VMs should be running but are not
              description: Run 'hactl explain VM' to see why.
  - name: a backup stays overdue
    interval: 1m
    input_series:
      - {series: 'hactl_backups_overdue{instance="node1", job="node"}', values: "1x70"}
      - {series: 'hactl_written_timestamp_seconds{instance="node1", job="node"}', values: "0+60x70"}
    alert_rule_test:
      - {eval_time: 30m, alertname: HactlBackupOverdue, exp_alerts: []}
      - eval_time: 65m
        alertname: HactlBackupOverdue
        exp_alerts:
          - exp_labels: {severity: warning, instance: node1, job: node}
            exp_annotations:
              summary: Scheduled backups of VMs are overdue
              description: Run 'hactl status' to see which VMs and why.
