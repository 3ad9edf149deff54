<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="9" num_updates="17" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
        <nvpair id="options-dc" name="dc-version" value="2.1.5-a3f44794f94"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="web-params">
          <nvpair id="web-config" name="config" value="/etc/libvirt/qemu/web.xml"/>
          <nvpair id="web-hypervisor" name="hypervisor" value="qemu:///system"/>
        </instance_attributes>
        <meta_attributes id="web-meta">
          <nvpair id="web-role" name="target-role" value="Started"/>
          <nvpair id="web-priority" name="priority" value="7"/>
          <nvpair id="web-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="web-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="vm-db" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="vm-db-params">
          <nvpair id="vm-db-config" name="config" value="/etc/libvirt/qemu/db.xml"/>
          <nvpair id="vm-db-hypervisor" name="hypervisor" value="qemu:///system"/>
        </instance_attributes>
        <operations>
          <op id="vm-db-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="idle" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="idle-params">
          <nvpair id="idle-config" name="config" value="/etc/libvirt/qemu/idle.xml"/>
          <nvpair id="idle-hypervisor" name="hypervisor" value="qemu:///system"/>
        </instance_attributes>
        <meta_attributes id="idle-meta">
          <nvpair id="idle-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="idle-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <group id="pair">
        <primitive id="grouped" class="ocf" provider="heartbeat" type="VirtualDomain">
          <instance_attributes id="grouped-params">
            <nvpair id="grouped-config" name="config" value="/etc/libvirt/qemu/grouped.xml"/>
            <nvpair id="grouped-hypervisor" name="hypervisor" value="qemu:///system"/>
          </instance_attributes>
          <operations>
            <op id="grouped-monitor" name="monitor" interval="10s" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="ip" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="ip-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="web-rather-node1" rsc="web" node="node1" score="100"/>
      <rsc_colocation id="ip-with-web" rsc="ip" with-rsc="web" score="INFINITY"/>
      <rsc_order id="web-then-db">
        <resource_set id="web-then-db-set">
          <resource_ref id="web"/>
          <resource_ref id="vm-db"/>
        </resource_set>
      </rsc_order>
      <rsc_location id="db-never-node3" rsc="vm-db" node="node3" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm_feature_set="3.16.1" transition-key="14:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;14:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="0" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="81f77da60cee410b9864a23f79624c61"/>
            <lrm_rsc_op id="web_monitor_10000" operation_key="web_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="15:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;15:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node1" call-id="15" rc-code="0" op-status="0" interval="10000" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="bc94534b2a6e70923de97e36a35a343b"/>
          </lrm_resource>
          <lrm_resource id="vm-db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="vm-db_last_0" operation_key="vm-db_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="13:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;13:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node1" call-id="13" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="idle" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="idle_last_0" operation_key="idle_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="14:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;14:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node1" call-id="14" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="grouped" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="grouped_last_0" operation_key="grouped_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="15:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;15:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node1" call-id="15" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="ip" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="ip_last_0" operation_key="ip_start_0" operation="start" crm_feature_set="3.16.1" transition-key="19:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;19:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node1" call-id="19" rc-code="0" op-status="0" interval="0" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ip_monitor_10000" operation_key="ip_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="20:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;20:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node1" call-id="20" rc-code="0" op-status="0" interval="10000" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="18:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;18:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node2" call-id="18" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="vm-db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="vm-db_last_0" operation_key="vm-db_start_0" operation="start" crm_feature_set="3.16.1" transition-key="22:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;22:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node2" call-id="22" rc-code="0" op-status="0" interval="0" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="8aed1c03d6bb7be91f244daac3431f67"/>
            <lrm_rsc_op id="vm-db_monitor_10000" operation_key="vm-db_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="23:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;23:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node2" call-id="23" rc-code="0" op-status="0" interval="10000" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="02b81de152af898d2268d04989ab8296"/>
          </lrm_resource>
          <lrm_resource id="idle" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="idle_last_0" operation_key="idle_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="21:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;21:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node2" call-id="21" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="grouped" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="grouped_last_0" operation_key="grouped_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="22:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;22:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node2" call-id="22" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="ip" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="ip_last_0" operation_key="ip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="23:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;23:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node2" call-id="23" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="24:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;24:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node3" call-id="24" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="vm-db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="vm-db_last_0" operation_key="vm-db_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="25:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;25:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node3" call-id="25" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="idle" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="idle_last_0" operation_key="idle_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="26:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;26:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node3" call-id="26" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="grouped" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="grouped_last_0" operation_key="grouped_start_0" operation="start" crm_feature_set="3.16.1" transition-key="30:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;30:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node3" call-id="30" rc-code="0" op-status="0" interval="0" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="8295af5bc328839d9a715f0618664699"/>
            <lrm_rsc_op id="grouped_monitor_10000" operation_key="grouped_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="31:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;31:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" on_node="node3" call-id="31" rc-code="0" op-status="0" interval="10000" crm-debug-origin="crm_simulate" exit-reason="" last-rc-change="1795795718" exec-time="0" queue-time="0" op-digest="710a1a4027f5fabcca7547ca156c142f"/>
          </lrm_resource>
          <lrm_resource id="ip" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="ip_last_0" operation_key="ip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="29:1:7:e0e0e0e0-0000-0000-0000-000000000000" transition-magic="0:7;29:1:7:e0e0e0e0-0000-0000-0000-000000000000" on_node="node3" call-id="29" rc-code="7" op-status="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
