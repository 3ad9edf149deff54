<!-- A host for libvirt's test driver. -->
<node>
  <domain type='test' xmlns:test='http://libvirt.org/schemas/domain/test/1.0'>
    <name>defined</name>
    <uuid>0d5e7f52-6a0c-4a3b-9d55-3c1f0a7be001</uuid>
    <memory>65536</memory>
    <os><type>hvm</type></os>
    <devices>
      <disk type='volume'><source pool='images' volume='web1.qcow2'/><driver type='qcow2'/><target dev='vda'/></disk>
    </devices>
    <test:runstate>5</test:runstate>
  </domain>
  <domain type='test'>
    <name>running</name>
    <uuid>0d5e7f52-6a0c-4a3b-9d55-3c1f0a7be002</uuid>
    <memory>65536</memory>
    <os><type>hvm</type></os>
    <devices>
      <disk type='volume'><source pool='images' volume='web1.qcow2'/><driver type='qcow2'/><target dev='vda'/></disk>
    </devices>
  </domain>
  <network>
    <name>dmz</name>
  </network>
  <pool type='dir'>
    <name>images</name>
    <target><path>/srv/images</path></target>
    <volume><name>web1.qcow2</name><capacity>1</capacity><target><format type='qcow2'/></target></volume>
    <volume><name>erp12-sda</name><capacity>1</capacity></volume>
    <volume><name>erp12-sdb</name><capacity>1</capacity></volume>
    <volume><name>erp13-sda</name><capacity>1</capacity></volume>
    <volume><name>erp13-sdb</name><capacity>1</capacity></volume>
  </pool>
  <pool type='logical'>
    <name>vg0</name>
    <target><path>/dev/vg0</path></target>
    <volume type='block'><name>web1</name><capacity>1</capacity></volume>
  </pool>
  <pool type='rbd'>
    <name>ceph</name>
    <source><name>vms</name><host name='mon1.invalid'/></source>
    <volume type='network'><name>web1</name><capacity>1</capacity><target><path>vms/web1</path></target></volume>
  </pool>
</node>
