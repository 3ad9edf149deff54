<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="20" num_updates="5" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="hactl-property-hactl-migration-slow" name="hactl-migration-slow" value="bandwidth_mibps=100 downtime_ms=0 downtime_max_ms=0 deadline_s=0 auto_converge=1"/>
      </cluster_property_set>
      <cluster_property_set id="hactl-options">
        <nvpair id="hactl-term" name="hactl-term" value="4:node1"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <template id="hactl-group-db" class="ocf" provider="hactl" type="vm">
        <meta_attributes id="hactl-policy-db">
          <nvpair id="hactl-policy.allow-migrate.db" name="allow-migrate" value="true"/>
          <nvpair id="hactl-policy.resource-stickiness.db" name="resource-stickiness" value="1000"/>
          <nvpair id="hactl-policy.priority.db" name="priority" value="50"/>
          <nvpair id="hactl-policy.migration-threshold.db" name="migration-threshold" value="1"/>
          <nvpair id="hactl-policy.failure-timeout.db" name="failure-timeout" value="60"/>
          <nvpair id="hactl-policy.hactl-evacuation.db" name="hactl-evacuation" value="live"/>
          <nvpair id="hactl-policy.hactl-affinity.db" name="hactl-affinity" value="soft none"/>
          <nvpair id="hactl-policy.hactl-only-on.db" name="hactl-only-on" value="soft"/>
          <nvpair id="hactl-policy.hactl-prefer.db" name="hactl-prefer" value="soft node2"/>
          <nvpair id="hactl-policy.hactl-after.db" name="hactl-after" value="-"/>
          <nvpair id="hactl-policy.hactl-ready.db" name="hactl-ready" value="tcp port=5432 delay=5"/>
          <nvpair id="hactl-policy.hactl-migration.db" name="hactl-migration" value="slow"/>
          <nvpair id="hactl-policy.hactl-alert.db" name="hactl-alert" value="evacuate"/>
          <nvpair id="hactl-policy.hactl-balance.db" name="hactl-balance" value="auto"/>
        </meta_attributes>
        <operations>
          <op id="hactl-op-start.db" name="start" interval="0s" timeout="185s">
            <meta_attributes id="hactl-start-db">
              <nvpair id="hactl-start.ready.db" name="hactl-ready" value="tcp port=5432 delay=5"/>
            </meta_attributes>
          </op>
          <op id="hactl-op-stop.db" name="stop" interval="0s" timeout="300s"/>
          <op id="hactl-op-monitor.db" name="monitor" interval="10s" timeout="30s"/>
          <op id="hactl-op-migrate_to.db" name="migrate_to" interval="0s" timeout="1800s" on-fail="block">
            <meta_attributes id="hactl-migrate-db">
              <nvpair id="hactl-migrate.policy.db" name="hactl-migration" value="bandwidth_mibps=100 downtime_ms=0 downtime_max_ms=0 deadline_s=0 auto_converge=1"/>
            </meta_attributes>
          </op>
          <op id="hactl-op-migrate_from.db" name="migrate_from" interval="0s" timeout="120s"/>
          <op id="hactl-op-reload-agent.db" name="reload-agent" interval="0s" timeout="20s"/>
        </operations>
      </template>
      <template id="hactl-group-default" class="ocf" provider="hactl" type="vm">
        <meta_attributes id="hactl-policy-default">
          <nvpair id="hactl-policy.allow-migrate.default" name="allow-migrate" value="true"/>
          <nvpair id="hactl-policy.resource-stickiness.default" name="resource-stickiness" value="1000"/>
          <nvpair id="hactl-policy.priority.default" name="priority" value="30"/>
          <nvpair id="hactl-policy.migration-threshold.default" name="migration-threshold" value="3"/>
          <nvpair id="hactl-policy.failure-timeout.default" name="failure-timeout" value="600"/>
          <nvpair id="hactl-policy.hactl-evacuation.default" name="hactl-evacuation" value="live"/>
          <nvpair id="hactl-policy.hactl-affinity.default" name="hactl-affinity" value="soft none"/>
          <nvpair id="hactl-policy.hactl-only-on.default" name="hactl-only-on" value="soft"/>
          <nvpair id="hactl-policy.hactl-prefer.default" name="hactl-prefer" value="soft"/>
          <nvpair id="hactl-policy.hactl-after.default" name="hactl-after" value="-"/>
          <nvpair id="hactl-policy.hactl-ready.default" name="hactl-ready" value="started"/>
          <nvpair id="hactl-policy.hactl-migration.default" name="hactl-migration" value="default"/>
          <nvpair id="hactl-policy.hactl-alert.default" name="hactl-alert" value="evacuate"/>
          <nvpair id="hactl-policy.hactl-balance.default" name="hactl-balance" value="auto"/>
        </meta_attributes>
        <operations>
          <op id="hactl-op-start.default" name="start" interval="0s" timeout="120s">
            <meta_attributes id="hactl-start-default">
              <nvpair id="hactl-start.ready.default" name="hactl-ready" value="started"/>
            </meta_attributes>
          </op>
          <op id="hactl-op-stop.default" name="stop" interval="0s" timeout="300s"/>
          <op id="hactl-op-monitor.default" name="monitor" interval="10s" timeout="30s"/>
          <op id="hactl-op-migrate_to.default" name="migrate_to" interval="0s" timeout="1800s" on-fail="block"/>
          <op id="hactl-op-migrate_from.default" name="migrate_from" interval="0s" timeout="120s"/>
          <op id="hactl-op-reload-agent.default" name="reload-agent" interval="0s" timeout="20s"/>
        </operations>
      </template>
      <template id="hactl-group-web" class="ocf" provider="hactl" type="vm">
        <meta_attributes id="hactl-policy-web">
          <nvpair id="hactl-policy.allow-migrate.web" name="allow-migrate" value="true"/>
          <nvpair id="hactl-policy.resource-stickiness.web" name="resource-stickiness" value="1000"/>
          <nvpair id="hactl-policy.priority.web" name="priority" value="10"/>
          <nvpair id="hactl-policy.migration-threshold.web" name="migration-threshold" value="3"/>
          <nvpair id="hactl-policy.failure-timeout.web" name="failure-timeout" value="600"/>
          <nvpair id="hactl-policy.hactl-evacuation.web" name="hactl-evacuation" value="live-or-restart"/>
          <nvpair id="hactl-policy.hactl-affinity.web" name="hactl-affinity" value="hard apart"/>
          <nvpair id="hactl-policy.hactl-only-on.web" name="hactl-only-on" value="hard node1 node2 node3"/>
          <nvpair id="hactl-policy.hactl-prefer.web" name="hactl-prefer" value="soft"/>
          <nvpair id="hactl-policy.hactl-after.web" name="hactl-after" value="db"/>
          <nvpair id="hactl-policy.hactl-ready.web" name="hactl-ready" value="started"/>
          <nvpair id="hactl-policy.hactl-migration.web" name="hactl-migration" value="default"/>
          <nvpair id="hactl-policy.hactl-alert.web" name="hactl-alert" value="evacuate"/>
          <nvpair id="hactl-policy.hactl-balance.web" name="hactl-balance" value="auto"/>
        </meta_attributes>
        <operations>
          <op id="hactl-op-start.web" name="start" interval="0s" timeout="120s">
            <meta_attributes id="hactl-start-web">
              <nvpair id="hactl-start.ready.web" name="hactl-ready" value="started"/>
            </meta_attributes>
          </op>
          <op id="hactl-op-stop.web" name="stop" interval="0s" timeout="300s"/>
          <op id="hactl-op-monitor.web" name="monitor" interval="10s" timeout="30s"/>
          <op id="hactl-op-migrate_to.web" name="migrate_to" interval="0s" timeout="1800s" on-fail="block"/>
          <op id="hactl-op-migrate_from.web" name="migrate_from" interval="0s" timeout="120s"/>
          <op id="hactl-op-reload-agent.web" name="reload-agent" interval="0s" timeout="20s"/>
        </operations>
      </template>
      <primitive id="db1" template="hactl-group-db">
        <instance_attributes id="hactl-params-db1">
          <nvpair id="hactl-definition-db1" name="definition" value="82e64648d9abefef3ab5143537554e7681ea1ba7b387881792033e9dce77f650"/>
        </instance_attributes>
        <utilization id="hactl-size-db1">
          <nvpair id="hactl-memory-db1" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-db1" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-db1">
          <nvpair id="hactl-role-db1" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="db2" template="hactl-group-db">
        <instance_attributes id="hactl-params-db2">
          <nvpair id="hactl-definition-db2" name="definition" value="00213a714f4f50b7933265b2f406cc47e4b39da7aa5273d36348ef9578771a4b"/>
        </instance_attributes>
        <utilization id="hactl-size-db2">
          <nvpair id="hactl-memory-db2" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-db2" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-db2">
          <nvpair id="hactl-role-db2" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="idle" template="hactl-group-default">
        <instance_attributes id="hactl-params-idle">
          <nvpair id="hactl-definition-idle" name="definition" value="4fb62348858c2f6fbd6db27fa4c11edd8559119869d1034e2bd3390fd92b1a04"/>
        </instance_attributes>
        <utilization id="hactl-size-idle">
          <nvpair id="hactl-memory-idle" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-idle" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-idle">
          <nvpair id="hactl-role-idle" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <primitive id="plain" template="hactl-group-default">
        <instance_attributes id="hactl-params-plain">
          <nvpair id="hactl-definition-plain" name="definition" value="a116c9ed46d6207734a43317d30fd88f52ac8634c37d904bbf4e41d865f90475"/>
        </instance_attributes>
        <utilization id="hactl-size-plain">
          <nvpair id="hactl-memory-plain" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-plain" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-plain">
          <nvpair id="hactl-role-plain" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="tuned" template="hactl-group-default">
        <instance_attributes id="hactl-params-tuned">
          <nvpair id="hactl-definition-tuned" name="definition" value="aba407b81ed016841ea552feadaf0663c7804a64554ba55d3109b3dc8198cdcb"/>
        </instance_attributes>
        <utilization id="hactl-size-tuned">
          <nvpair id="hactl-memory-tuned" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-tuned" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-tuned">
          <nvpair id="hactl-role-tuned" name="target-role" value="Started"/>
          <nvpair id="tuned-priority" name="priority" value="77"/>
        </meta_attributes>
        <operations>
          <op id="tuned-migrate_to" name="migrate_to" interval="0s" timeout="3600s" on-fail="block"/>
        </operations>
      </primitive>
      <primitive id="web1" template="hactl-group-web">
        <instance_attributes id="hactl-params-web1">
          <nvpair id="hactl-definition-web1" name="definition" value="659a7fb2af476fae688d711213d91dc1550a37f0395a00a6f7bacb78ece3666b"/>
        </instance_attributes>
        <utilization id="hactl-size-web1">
          <nvpair id="hactl-memory-web1" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-web1" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-web1">
          <nvpair id="hactl-role-web1" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="web2" template="hactl-group-web">
        <instance_attributes id="hactl-params-web2">
          <nvpair id="hactl-definition-web2" name="definition" value="146d3146edc9c8f1640fdac0e4919b013daf8f409d1900ecc89f65d51b45a9f3"/>
        </instance_attributes>
        <utilization id="hactl-size-web2">
          <nvpair id="hactl-memory-web2" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-web2" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-web2">
          <nvpair id="hactl-role-web2" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="web3" template="hactl-group-web">
        <instance_attributes id="hactl-params-web3">
          <nvpair id="hactl-definition-web3" name="definition" value="a0636392b8ed214f998edf82fad6aaed3b373dc8d691e8702f0775baed55b48a"/>
        </instance_attributes>
        <utilization id="hactl-size-web3">
          <nvpair id="hactl-memory-web3" name="memory" value="512"/>
          <nvpair id="hactl-vcpu-web3" name="vcpu" value="1"/>
        </utilization>
        <meta_attributes id="hactl-meta-web3">
          <nvpair id="hactl-role-web3" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="hactl-pin-db1" rsc="db1" node="node3" score="INFINITY"/>
      <rsc_location id="hactl-pin-tuned" rsc="tuned" node="node1" score="INFINITY"/>
      <rsc_location id="hactl-rule-prefer-db" rsc="hactl-group-db">
        <rule id="hactl-rule-prefer.0-db" score="100" boolean-op="or">
          <expression id="hactl-rule-prefer.1-db" attribute="#uname" operation="eq" value="node2"/>
        </rule>
      </rsc_location>
      <rsc_location id="hactl-rule-only-web" rsc="hactl-group-web">
        <rule id="hactl-rule-only.0-web" score="-INFINITY" boolean-op="and">
          <expression id="hactl-rule-only.1-web" attribute="#uname" operation="ne" value="node1"/>
          <expression id="hactl-rule-only.2-web" attribute="#uname" operation="ne" value="node2"/>
          <expression id="hactl-rule-only.3-web" attribute="#uname" operation="ne" value="node3"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="hactl-rule-apart-web" score="-2000">
        <resource_set id="hactl-rule-apart.0-web">
          <resource_ref id="hactl-group-web"/>
        </resource_set>
      </rsc_colocation>
      <rsc_location id="hactl-rule-floor-web" rsc="hactl-group-web">
        <rule id="hactl-rule-floor.0-web" score="6000" boolean-op="and">
          <expression id="hactl-rule-floor.1-web" attribute="#uname" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_order id="hactl-rule-after1-web" kind="Optional" symmetrical="false">
        <resource_set id="hactl-rule-after1.0-web" sequential="false">
          <resource_ref id="hactl-group-db"/>
        </resource_set>
        <resource_set id="hactl-rule-after1.1-web" sequential="false">
          <resource_ref id="hactl-group-web"/>
        </resource_set>
      </rsc_order>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="db1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="db1_last_0" operation_key="db1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="e535cdaabde9c22e7b15a933155a2dc0"/>
          </lrm_resource>
          <lrm_resource id="db2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="db2_last_0" operation_key="db2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="f63016915d65a19c476d3a81efd04929"/>
          </lrm_resource>
          <lrm_resource id="idle" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="idle_last_0" operation_key="idle_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="3d5333eee3b51bf200572164977a9586"/>
          </lrm_resource>
          <lrm_resource id="plain" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="plain_last_0" operation_key="plain_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="dfec470a476e3fbc4c3d3f64802d6b79"/>
          </lrm_resource>
          <lrm_resource id="tuned" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="tuned_last_0" operation_key="tuned_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="5e70fb073cb5326614237f2e49c2ff64"/>
          </lrm_resource>
          <lrm_resource id="web1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web1_last_0" operation_key="web1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="ea6bc049a87110c574fe2259e2614934"/>
          </lrm_resource>
          <lrm_resource id="web2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web2_last_0" operation_key="web2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="d64a296c985f743d8915f8067ffefd92"/>
          </lrm_resource>
          <lrm_resource id="web3" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web3_last_0" operation_key="web3_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="c73de7c1a8a5d347ccc7b275fc16fc52"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="db1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="db1_last_0" operation_key="db1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="e535cdaabde9c22e7b15a933155a2dc0"/>
          </lrm_resource>
          <lrm_resource id="db2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="db2_last_0" operation_key="db2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="f63016915d65a19c476d3a81efd04929"/>
          </lrm_resource>
          <lrm_resource id="idle" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="idle_last_0" operation_key="idle_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="3d5333eee3b51bf200572164977a9586"/>
          </lrm_resource>
          <lrm_resource id="plain" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="plain_last_0" operation_key="plain_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="dfec470a476e3fbc4c3d3f64802d6b79"/>
          </lrm_resource>
          <lrm_resource id="tuned" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="tuned_last_0" operation_key="tuned_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="5e70fb073cb5326614237f2e49c2ff64"/>
          </lrm_resource>
          <lrm_resource id="web1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web1_last_0" operation_key="web1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="ea6bc049a87110c574fe2259e2614934"/>
          </lrm_resource>
          <lrm_resource id="web2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web2_last_0" operation_key="web2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="d64a296c985f743d8915f8067ffefd92"/>
          </lrm_resource>
          <lrm_resource id="web3" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web3_last_0" operation_key="web3_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="c73de7c1a8a5d347ccc7b275fc16fc52"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="db1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="db1_last_0" operation_key="db1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="e535cdaabde9c22e7b15a933155a2dc0"/>
          </lrm_resource>
          <lrm_resource id="db2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="db2_last_0" operation_key="db2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="f63016915d65a19c476d3a81efd04929"/>
          </lrm_resource>
          <lrm_resource id="idle" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="idle_last_0" operation_key="idle_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="3d5333eee3b51bf200572164977a9586"/>
          </lrm_resource>
          <lrm_resource id="plain" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="plain_last_0" operation_key="plain_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="dfec470a476e3fbc4c3d3f64802d6b79"/>
          </lrm_resource>
          <lrm_resource id="tuned" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="tuned_last_0" operation_key="tuned_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="5e70fb073cb5326614237f2e49c2ff64"/>
          </lrm_resource>
          <lrm_resource id="web1" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web1_last_0" operation_key="web1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="ea6bc049a87110c574fe2259e2614934"/>
          </lrm_resource>
          <lrm_resource id="web2" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web2_last_0" operation_key="web2_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:0;1:1:0:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="d64a296c985f743d8915f8067ffefd92"/>
          </lrm_resource>
          <lrm_resource id="web3" type="vm" class="ocf" provider="hactl">
            <lrm_rsc_op id="web3_last_0" operation_key="web3_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" transition-magic="0:7;1:1:7:0b1cd80c-5bc2-4db9-a6ea-3f4f9bbc1c11" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1700000000" exec-time="50" queue-time="0" op-digest="c73de7c1a8a5d347ccc7b275fc16fc52"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
