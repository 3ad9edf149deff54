<domain type='kvm'>
  <name>web7</name>
  <uuid>3f1c9e52-7d0b-4a86-9c35-2b7ad1e0c0c3</uuid>
  <memory unit='MiB'>2048</memory>
  <vcpu>2</vcpu>
  <os>
    <type arch='x86_64' machine='pc-q35-7.2'>hvm</type>
  </os>
  <on_reboot>destroy</on_reboot>
  <devices>
    <disk type='network' device='disk'>
      <driver name='qemu' type='raw'/>
      <source protocol='rbd' name='vms/web7'/>
      <target dev='vda' bus='virtio'/>
    </disk>
    <interface type='bridge'>
      <mac address='52:54:00:1d:00:03'/>
      <source bridge='br0'/>
    </interface>
  </devices>
</domain>
