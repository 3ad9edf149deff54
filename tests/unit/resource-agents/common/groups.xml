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
      <primitive id="db1" template="hactl-group-db"/>
      <primitive id="web1" template="hactl-group-web"/>
      <primitive id="plain" class="ocf" provider="hactl" type="vm"/>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
