<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="3" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-1"><nvpair id="nodes-1-standby" name="standby" value="on"/></instance_attributes>
      </node>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
      <node id="4" uname="node4"/>
    </nodes>
    <resources>
      <template id="hactl-group-web" class="ocf" provider="hactl" type="vm"/>
      <primitive id="vm1" template="hactl-group-web">
        <meta_attributes id="hactl-meta-vm1"><nvpair id="hactl-move-vm1" name="hactl-move" value="live drain since=1 by=root"/></meta_attributes>
      </primitive>
      <primitive id="vm2" class="ocf" provider="hactl" type="vm"/>
      <group id="by-hand">
        <primitive id="vm3" class="ocf" provider="hactl" type="vm">
          <meta_attributes id="hactl-meta-vm3"><nvpair id="hactl-away-vm3" name="hactl-away" value="qemu+tls://elsewhere/system"/></meta_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="hactl-pin-vm1" rsc="vm1" node="node2" score="INFINITY"/>
      <rsc_location id="by-tag" rsc="some" node="node2" score="-INFINITY"/>
      <rsc_location id="by-template" rsc="hactl-group-web" node="node2" score="-INFINITY"/>
      <rsc_location id="by-name" rsc="vm1" node="node2" score="-INFINITY"/>
      <rsc_location id="by-set" node="node2" score="-INFINITY">
        <resource_set id="set"><resource_ref id="vm1"/><resource_ref id="others"/></resource_set>
      </rsc_location>
    </constraints>
    <tags>
      <tag id="some"><obj_ref id="vm1"/><obj_ref id="vm2"/></tag>
      <tag id="others"><obj_ref id="vm3"/></tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" expected="down">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="vm1"><lrm_rsc_op id="vm1_last_0" operation="migrate_to" migrate_source="node1" migrate_target="node2"/></lrm_resource>
        <lrm_resource id="vm2"><lrm_rsc_op id="vm2_last_0" operation="migrate_to" migrate_source="node1" migrate_target="node3"/></lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="node2" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2"><nvpair id="fan" name="#health-fan" value="red"/></instance_attributes>
      </transient_attributes>
      <lrm id="2"/>
    </node_state>
    <node_state id="3" uname="node3" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3"><nvpair id="status-3-standby" name="standby" value="on"/></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="4" uname="node4" expected="down"/>
  </status>
</cib>
