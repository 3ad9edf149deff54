<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.7">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <template id="hactl-group-db" class="ocf" provider="hactl" type="vm">
        <meta_attributes id="hactl-group-db-meta">
          <nvpair id="hactl-group-db-loss" name="hactl-on-storage-loss" value="wait"/>
        </meta_attributes>
      </template>
      <template id="hactl-group-web" class="ocf" provider="hactl" type="vm"/>
      <template id="hactl-group-default" class="ocf" provider="hactl" type="vm">
        <meta_attributes id="hactl-group-default-meta">
          <nvpair id="hactl-group-default-loss" name="hactl-on-storage-loss" value="fence"/>
        </meta_attributes>
      </template>
      <primitive id="old" template="hactl-group-db"/>
      <primitive id="db1" class="ocf" provider="hactl" type="vm"/>
      <primitive id="web1" class="ocf" provider="hactl" type="vm"/>
      <primitive id="plain" class="ocf" provider="hactl" type="vm"/>
    </resources>
    <constraints/>
    <tags>
      <tag id="theirs"><obj_ref id="db1"/><obj_ref id="plain"/></tag>
      <tag id="hactl-vms-db"><obj_ref id="db1"/></tag>
      <tag id="hactl-vms-web"><obj_ref id="web1"/></tag>
    </tags>
  </configuration>
  <status/>
</cib>
