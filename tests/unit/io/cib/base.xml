<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="3" admin_epoch="0" cib-last-written="Sun Nov 22 15:28:09 2026" update-origin="node1" update-client="cibadmin" update-user="root" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-migration-limit" name="migration-limit" value="2"/>
        <nvpair id="cib-bootstrap-options-hactl-moves-per-cluster" name="hactl-moves-per-cluster" value="6"/>
      </cluster_property_set>
      <cluster_property_set id="hactl-options">
        <nvpair id="hactl-term" name="hactl-term" value="4:node1"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-standby" name="standby" value="on"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-memory" name="memory" value="4096"/>
        </utilization>
      </node>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3">
        <instance_attributes id="nodes-3">
          <nvpair id="hactl-drain-node3" name="hactl-drain" value="drain since=1700000000 by=root@node1 restart=1 deadline=1700000600"/>
          <nvpair id="hactl-health-node3" name="#health-hactl" value="-500"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="hactl-group-default" class="ocf" provider="hactl" type="vm">
        <meta_attributes id="hactl-policy-default">
          <nvpair id="hactl-policy.allow-migrate.default" name="allow-migrate" value="true"/>
          <nvpair id="hactl-policy.resource-stickiness.default" name="resource-stickiness" value="1000"/>
          <nvpair id="hactl-policy.priority.default" name="priority" value="5"/>
        </meta_attributes>
        <operations>
          <op id="hactl-op-monitor.default" name="monitor" interval="10s" timeout="30s"/>
          <op id="hactl-op-migrate_to.default" name="migrate_to" interval="0s" timeout="1800s" on-fail="block"/>
        </operations>
      </template>
      <primitive id="vm1" template="hactl-group-default">
        <instance_attributes id="hactl-params-vm1">
          <nvpair id="hactl-definition-vm1" name="definition" value="1111111111111111111111111111111111111111111111111111111111111111"/>
        </instance_attributes>
        <meta_attributes id="hactl-meta-vm1">
          <nvpair id="hactl-role-vm1" name="target-role" value="Started"/>
          <nvpair id="hactl-home-vm1" name="hactl-home" value="node3"/>
          <nvpair id="hactl-move-vm1" name="hactl-move" value="live drain since=1700000001 by=root@node1"/>
        </meta_attributes>
        <utilization id="hactl-size-vm1">
          <nvpair id="hactl-memory-vm1" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-vm1" name="vcpu" value="2"/>
        </utilization>
      </primitive>
      <primitive id="vm2" template="hactl-group-default">
        <instance_attributes id="hactl-params-vm2">
          <nvpair id="hactl-definition-vm2" name="definition" value="2222222222222222222222222222222222222222222222222222222222222222"/>
        </instance_attributes>
        <meta_attributes id="vm2-meta_attributes">
          <nvpair id="vm2-meta_attributes-target-role" name="target-role" value="Stopped"/>
          <nvpair id="vm2-meta_attributes-priority" name="priority" value="7"/>
          <nvpair id="vm2-meta_attributes-is-managed" name="is-managed" value="false"/>
        </meta_attributes>
        <utilization id="hactl-size-vm2">
          <nvpair id="hactl-memory-vm2" name="memory" value="256"/>
          <nvpair id="hactl-vcpu-vm2" name="vcpu" value="1"/>
        </utilization>
      </primitive>
      <primitive id="fence1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence1-instance_attributes">
          <nvpair id="fence1-ip" name="ip" value="192.0.2.1"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="hactl-pin-vm1" rsc="vm1" node="node2" score="INFINITY"/>
      <rsc_location id="cli-ban-vm2-on-node3" rsc="vm2" role="Started" node="node3" score="-INFINITY"/>
      <rsc_location id="no-vm-on-node1" rsc="hactl-group-default" node="node1" score="-INFINITY"/>
      <rsc_location id="rather-node2" rsc="vm2" node="node2" score="100"/>
      <rsc_location id="hactl-pool-fast-vm2" rsc="vm2">
        <rule id="hactl-pool-fast-vm2-rule" score="-INFINITY">
          <expression id="hactl-pool-fast-vm2-expr" attribute="hactl-pool-fast" operation="ne" value="ok"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="build-resource-defaults">
        <nvpair id="build-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vm1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;2:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" exit-reason="" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="30" queue-time="0" op-digest="d273168584b695a70c967f199781fd5d"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-fail-count-vm1.start_0" name="fail-count-vm1#start_0" value="1"/>
          <nvpair id="status-1-last-failure-vm1.start_0" name="last-failure-vm1#start_0" value="1700000000"/>
          <nvpair id="status-1-fail-count-vm10.start_0" name="fail-count-vm10#start_0" value="1"/>
          <nvpair id="status-1-standby" name="standby" value="off"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="vm1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;3:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" exit-reason="" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="30" queue-time="0" op-digest="d273168584b695a70c967f199781fd5d"/>
            <lrm_rsc_op id="vm1_migrate_from_0" operation_key="vm1_migrate_from_0" operation="migrate_from" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;9:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" exit-reason="" on_node="node2" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1700000020" exec-time="40" queue-time="0" op-digest="d273168584b695a70c967f199781fd5d" migrate_source="node3" migrate_target="node2"/>
            <lrm_rsc_op id="vm1_monitor_10000" operation_key="vm1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;12:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" exit-reason="" on_node="node2" call-id="14" rc-code="0" op-status="0" interval="10000" last-rc-change="1700000021" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="vm1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="vm1_last_0" operation_key="vm1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;10:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" exit-reason="" on_node="node3" call-id="22" rc-code="0" op-status="0" interval="0" last-rc-change="1700000021" exec-time="30" queue-time="0" op-digest="d273168584b695a70c967f199781fd5d"/>
            <lrm_rsc_op id="vm1_migrate_to_0" operation_key="vm1_migrate_to_0" operation="migrate_to" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;8:7:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" exit-reason="" on_node="node3" call-id="20" rc-code="0" op-status="0" interval="0" last-rc-change="1700000010" exec-time="1500" queue-time="0" op-digest="d273168584b695a70c967f199781fd5d" migrate_source="node3" migrate_target="node2"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
