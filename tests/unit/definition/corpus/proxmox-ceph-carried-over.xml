<domain type='kvm'>
  <name>pve-web</name>
  <uuid>bd9ae9a3-f8fc-5d3e-8b49-63c338435f11</uuid>
  <memory unit='KiB'>4194304</memory>
  <currentMemory unit='KiB'>4194304</currentMemory>
  <vcpu placement='static'>4</vcpu>
  <os>
    <type arch='x86_64' machine='pc-q35-8.1'>hvm</type>
    <boot dev='hd'/>
  </os>
  <features>
    <acpi/>
    <apic/>
  </features>
  <cpu mode='custom' match='exact' check='partial'>
    <model fallback='forbid'>Skylake-Server-noTSX-IBRS</model>
  </cpu>
  <clock offset='utc'/>
  <on_poweroff>destroy</on_poweroff>
  <on_reboot>restart</on_reboot>
  <on_crash>destroy</on_crash>
  <devices>
    <emulator>/usr/bin/kvm</emulator>
    <disk type='network' device='disk'>
      <driver name='qemu' type='raw' cache='none' io='native'/>
      <source protocol='rbd' name='ceph/vm-101-disk-0'>
        <host name='192.0.2.1' port='6789'/>
        <host name='192.0.2.2' port='6789'/>
      </source>
      <target dev='sda' bus='virtio'/>
      <auth username='admin'>
        <secret type='ceph' uuid='5b0e9d3c-8c8e-4a38-9a55-1a2f3c4d5e6f'/>
      </auth>
    </disk>
    <interface type='bridge'>
      <mac address='bc:24:11:5e:10:01'/>
      <source bridge='vmbr0'/>
      <model type='virtio'/>
    </interface>
    <controller type='pci' index='0' model='pcie-root'/>
    <input type='mouse' bus='ps2'/>
    <input type='keyboard' bus='ps2'/>
    <memballoon model='virtio'>
      <address type='pci' domain='0x0000' bus='0x05' slot='0x00' function='0x0'/>
    </memballoon>
  </devices>
</domain>
