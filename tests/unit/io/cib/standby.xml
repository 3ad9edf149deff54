<cib admin_epoch="0" epoch="33" num_updates="6" validate-with="pacemaker-3.8" cib-last-written="Mon Nov 23 01:55:32 2026" update-origin="node1" update-client="hactl" update-user="root" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="lab-dc-deadtime" name="dc-deadtime" value="3s"/>
        <nvpair id="lab-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="cib"/>
        <nvpair id="lab-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="lab-no-quorum-policy" name="no-quorum-policy" value="stop"/>
        <nvpair id="lab-load-threshold" name="load-threshold" value="0%"/>
        <nvpair id="lab-node-action-limit" name="node-action-limit" value="30"/>
        <nvpair id="lab-migration-limit" name="migration-limit" value="2"/>
        <nvpair id="lab-placement-strategy" name="placement-strategy" value="default"/>
        <nvpair id="lab-node-health-strategy" name="node-health-strategy" value="progressive"/>
        <nvpair id="lab-node-health-base" name="node-health-base" value="10000"/>
        <nvpair id="lab-priority-fencing-delay" name="priority-fencing-delay" value="15s"/>
        <nvpair id="lab-shutdown-lock" name="shutdown-lock" value="false"/>
        <nvpair id="cib-bootstrap-options-last-lrm-refresh" name="last-lrm-refresh" value="1795398928"/>
        <nvpair id="cib-bootstrap-options-hactl-test" name="hactl-test" value="11497"/>
      </cluster_property_set>
      <cluster_property_set id="hactl-options">
        <nvpair id="hactl-term" name="hactl-term" value="1:node1"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-1">
          <nvpair id="hactl-drain-node1" name="hactl-drain" value="drain since=1 by=me"/>
          <nvpair id="hactl-health-node1" name="#health-hactl" value="-500"/>
          <nvpair id="nodes-1-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node1-parameters">
          <nvpair id="fence-node1-ip" name="ip" value="10.73.0.201"/>
          <nvpair id="fence-node1-username" name="username" value="lab"/>
          <nvpair id="fence-node1-password" name="password" value="fencing"/>
          <nvpair id="fence-node1-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node1-cipher" name="cipher" value="3"/>
          <nvpair id="fence-node1-power_wait" name="power_wait" value="0"/>
          <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        </instance_attributes>
        <operations>
          <op id="fence-node1-monitor" name="monitor" interval="120s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node2-parameters">
          <nvpair id="fence-node2-ip" name="ip" value="10.73.0.202"/>
          <nvpair id="fence-node2-username" name="username" value="lab"/>
          <nvpair id="fence-node2-password" name="password" value="fencing"/>
          <nvpair id="fence-node2-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node2-cipher" name="cipher" value="3"/>
          <nvpair id="fence-node2-power_wait" name="power_wait" value="0"/>
          <nvpair id="fence-node2-pcmk_host_list" name="pcmk_host_list" value="node2"/>
        </instance_attributes>
        <operations>
          <op id="fence-node2-monitor" name="monitor" interval="120s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node3" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node3-parameters">
          <nvpair id="fence-node3-ip" name="ip" value="10.73.0.203"/>
          <nvpair id="fence-node3-username" name="username" value="lab"/>
          <nvpair id="fence-node3-password" name="password" value="fencing"/>
          <nvpair id="fence-node3-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-node3-cipher" name="cipher" value="3"/>
          <nvpair id="fence-node3-power_wait" name="power_wait" value="0"/>
          <nvpair id="fence-node3-pcmk_host_list" name="pcmk_host_list" value="node3"/>
        </instance_attributes>
        <operations>
          <op id="fence-node3-monitor" name="monitor" interval="120s" timeout="60s"/>
        </operations>
      </primitive>
      <template id="hactl-group-default" class="ocf" provider="hactl" type="vm">
        <meta_attributes id="hactl-policy-default">
          <nvpair id="hactl-policy.allow-migrate.default" name="allow-migrate" value="true"/>
          <nvpair id="hactl-policy.migration-threshold.default" name="migration-threshold" value="3"/>
          <nvpair id="hactl-policy.failure-timeout.default" name="failure-timeout" value="600"/>
          <nvpair id="hactl-policy.resource-stickiness.default" name="resource-stickiness" value="1000"/>
        </meta_attributes>
        <operations>
          <op id="hactl-op-start.default" name="start" interval="0s" timeout="120s"/>
          <op id="hactl-op-stop.default" name="stop" interval="0s" timeout="300s"/>
          <op id="hactl-op-monitor.default" name="monitor" interval="10s" timeout="30s"/>
          <op id="hactl-op-migrate_to.default" name="migrate_to" interval="0s" timeout="1800s" on-fail="block"/>
          <op id="hactl-op-migrate_from.default" name="migrate_from" interval="0s" timeout="120s"/>
          <op id="hactl-op-reload-agent.default" name="reload-agent" interval="0s" timeout="20s"/>
        </operations>
      </template>
      <primitive id="vm1" template="hactl-group-default">
        <instance_attributes id="hactl-params-vm1">
          <nvpair id="hactl-definition-vm1" name="definition" value="3333333333333333333333333333333333333333333333333333333333333333"/>
        </instance_attributes>
        <utilization id="hactl-size-vm1">
          <nvpair id="hactl-memory-vm1" name="memory" value="256"/>
          <nvpair id="hactl-vcpu-vm1" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-vm1">
          <nvpair id="hactl-role-vm1" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="vm2" template="hactl-group-default">
        <instance_attributes id="hactl-params-vm2">
          <nvpair id="hactl-definition-vm2" name="definition" value="3333333333333333333333333333333333333333333333333333333333333333"/>
        </instance_attributes>
        <utilization id="hactl-size-vm2">
          <nvpair id="hactl-memory-vm2" name="memory" value="256"/>
          <nvpair id="hactl-vcpu-vm2" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-vm2">
          <nvpair id="hactl-role-vm2" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="fence-node1-elsewhere" rsc="fence-node1" node="node1" score="-INFINITY"/>
      <rsc_location id="fence-node2-elsewhere" rsc="fence-node2" node="node2" score="-INFINITY"/>
      <rsc_location id="fence-node3-elsewhere" rsc="fence-node3" node="node3" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="lab-rsc-defaults">
        <nvpair id="lab-resource-stickiness" name="resource-stickiness" value="1000"/>
        <nvpair id="lab-migration-threshold" name="migration-threshold" value="3"/>
        <nvpair id="lab-failure-timeout" name="failure-timeout" value="10min"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-node1" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node1_last_0" operation_key="fence-node1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;14:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1795398663" exec-time="650" queue-time="0" op-digest="672d845d037a4e48c39db18170add657" op-secure-params="  password passwd  " op-secure-digest="068c8bc9f4abdf2f65035c6d6d1e9b5e"/>
            <lrm_rsc_op id="fence-node1_monitor_120000" operation_key="fence-node1_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;15:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="15" rc-code="0" op-status="0" interval="120000" last-rc-change="1795398663" exec-time="374" queue-time="0" op-digest="e0e01430f68ac317d85c074e0a6e0c1c" op-secure-params="  password passwd  " op-secure-digest="262108525990fa5b7d8a5cf75e7b2aed"/>
          </lrm_resource>
          <lrm_resource id="fence-node2" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node2_last_0" operation_key="fence-node2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;5:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1795398662" exec-time="0" queue-time="0" op-digest="8ffeebdadbf48691304c594206fc9b07" op-secure-params="  password passwd  " op-secure-digest="d2cae4216e804b956b7706d455d88fec"/>
          </lrm_resource>
          <lrm_resource id="fence-node3" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node3_last_0" operation_key="fence-node3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:34:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;11:34:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="26" rc-code="0" op-status="0" interval="0" last-rc-change="1795398933" exec-time="714" queue-time="0" op-digest="c037b1b05f11d1982d7cd19d02b9677b" op-secure-params="  password passwd  " op-secure-digest="ef7ea2f89bb7b18efb49a158c1c3b0aa"/>
            <lrm_rsc_op id="fence-node3_monitor_120000" operation_key="fence-node3_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:34:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;12:34:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="27" rc-code="0" op-status="0" interval="120000" last-rc-change="1795398933" exec-time="168" queue-time="0" op-digest="e9e56a2784f28d7b816d0bbd6078ca3b" op-secure-params="  password passwd  " op-secure-digest="e59dff71b82158a0a82ffb988b24e1eb"/>
          </lrm_resource>
          <lrm_resource id="vm1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;9:3:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="22" rc-code="7" op-status="0" interval="0" last-rc-change="1795398714" exec-time="6" queue-time="0" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm2_last_0" operation_key="vm2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:6:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;12:6:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="24" rc-code="0" op-status="0" interval="0" last-rc-change="1795398762" exec-time="1023" queue-time="0" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm2_monitor_10000" operation_key="vm2_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:6:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;13:6:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node2" call-id="25" rc-code="0" op-status="0" interval="10000" last-rc-change="1795398764" exec-time="59" queue-time="0" op-digest="2dd994a528fdc526f1574c43dfd1332b"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-node2" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node2_last_0" operation_key="fence-node2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;2:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1795398662" exec-time="506" queue-time="0" op-digest="8ffeebdadbf48691304c594206fc9b07" op-secure-params="  password passwd  " op-secure-digest="d2cae4216e804b956b7706d455d88fec"/>
          </lrm_resource>
          <lrm_resource id="fence-node3" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node3_last_0" operation_key="fence-node3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:34:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;10:34:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="50" rc-code="0" op-status="0" interval="0" last-rc-change="1795398933" exec-time="2" queue-time="3" op-digest="c037b1b05f11d1982d7cd19d02b9677b" op-secure-params="  password passwd  " op-secure-digest="ef7ea2f89bb7b18efb49a158c1c3b0aa"/>
            <lrm_rsc_op id="fence-node3_monitor_120000" operation_key="fence-node3_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;11:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="15" rc-code="0" op-status="0" interval="120000" last-rc-change="1795398664" exec-time="490" queue-time="0" op-digest="e9e56a2784f28d7b816d0bbd6078ca3b" op-secure-params="  password passwd  " op-secure-digest="e59dff71b82158a0a82ffb988b24e1eb"/>
          </lrm_resource>
          <lrm_resource id="fence-node1" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node1_last_0" operation_key="fence-node1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;3:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1795398662" exec-time="0" queue-time="0" op-digest="672d845d037a4e48c39db18170add657" op-secure-params="  password passwd  " op-secure-digest="068c8bc9f4abdf2f65035c6d6d1e9b5e"/>
          </lrm_resource>
          <lrm_resource id="vm2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm2_last_0" operation_key="vm2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;8:3:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="23" rc-code="7" op-status="0" interval="0" last-rc-change="1795398714" exec-time="18" queue-time="0" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:25:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;12:25:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="48" rc-code="0" op-status="0" interval="0" last-rc-change="1795398898" exec-time="56" queue-time="0" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm1_migrate_from_0" operation_key="vm1_migrate_from_0" operation="migrate_from" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:21:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;16:21:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="44" rc-code="0" op-status="0" interval="0" last-rc-change="1795398884" exec-time="48" queue-time="0" migrate_source="node3" migrate_target="node1" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm1_monitor_10000" operation_key="vm1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:21:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;14:21:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="45" rc-code="0" op-status="0" interval="10000" last-rc-change="1795398884" exec-time="52" queue-time="0" op-digest="2dd994a528fdc526f1574c43dfd1332b"/>
            <lrm_rsc_op id="vm1_migrate_to_0" operation_key="vm1_migrate_to_0" operation="migrate_to" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:24:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;15:24:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node1" call-id="47" rc-code="0" op-status="0" interval="0" last-rc-change="1795398894" exec-time="4043" queue-time="0" migrate_source="node1" migrate_target="node3" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="fence-node1" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node1_last_0" operation_key="fence-node1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;9:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1795398662" exec-time="389" queue-time="0" op-digest="672d845d037a4e48c39db18170add657" op-secure-params="  password passwd  " op-secure-digest="068c8bc9f4abdf2f65035c6d6d1e9b5e"/>
          </lrm_resource>
          <lrm_resource id="fence-node3" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node3_last_0" operation_key="fence-node3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;7:0:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1795398662" exec-time="0" queue-time="0" op-digest="c037b1b05f11d1982d7cd19d02b9677b" op-secure-params="  password passwd  " op-secure-digest="ef7ea2f89bb7b18efb49a158c1c3b0aa"/>
          </lrm_resource>
          <lrm_resource id="fence-node2" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node2_last_0" operation_key="fence-node2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;12:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1795398663" exec-time="679" queue-time="0" op-digest="8ffeebdadbf48691304c594206fc9b07" op-secure-params="  password passwd  " op-secure-digest="d2cae4216e804b956b7706d455d88fec"/>
            <lrm_rsc_op id="fence-node2_monitor_120000" operation_key="fence-node2_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;13:0:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="15" rc-code="0" op-status="0" interval="120000" last-rc-change="1795398663" exec-time="233" queue-time="0" op-digest="439643916bef052eed1c042c7c3a979b" op-secure-params="  password passwd  " op-secure-digest="215ae7a941409df6d200b64e28c049c6"/>
          </lrm_resource>
          <lrm_resource id="vm2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm2_last_0" operation_key="vm2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:7;12:3:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="23" rc-code="7" op-status="0" interval="0" last-rc-change="1795398714" exec-time="60" queue-time="0" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:32:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;12:32:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="63" rc-code="0" op-status="0" interval="0" last-rc-change="1795398930" exec-time="1052" queue-time="0" op-digest="92a49fee8e7ed081bdca857e67e04093" op-force-restart="" op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm1_last_failure_0" operation_key="vm1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:31:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;5:31:7:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="61" rc-code="0" op-status="0" interval="0" last-rc-change="1795398929" exec-time="12" queue-time="0" op-digest="92a49fee8e7ed081bdca857e67e04093"/>
            <lrm_rsc_op id="vm1_monitor_10000" operation_key="vm1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:32:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" transition-magic="0:0;13:32:0:152cfd67-5803-4b20-9a45-01f4d5e67c58" exit-reason="" on_node="node3" call-id="64" rc-code="0" op-status="0" interval="10000" last-rc-change="1795398931" exec-time="32" queue-time="0" op-digest="2dd994a528fdc526f1574c43dfd1332b"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
