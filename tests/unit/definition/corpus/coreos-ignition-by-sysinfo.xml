<domain type='kvm'>
  <name>coreos2</name>
  <uuid>3f1c9e52-7d0b-4a86-9c35-2b7ad1e0c0c2</uuid>
  <memory unit='MiB'>2048</memory>
  <vcpu>2</vcpu>
  <os>
    <type arch='x86_64' machine='pc-q35-7.2'>hvm</type>
    <acpi>
      <table type='slic'>/srv/acpi/slic.dat</table>
    </acpi>
  </os>
  <sysinfo type='fwcfg'>
    <entry name='opt/com.coreos/config' file='/srv/ignition/coreos2.ign'/>
    <entry name='opt/com.example/mode'>edge</entry>
  </sysinfo>
  <devices>
    <disk type='network' device='disk'>
      <driver name='qemu' type='raw'/>
      <source protocol='rbd' name='vms/coreos2'/>
      <target dev='vda' bus='virtio'/>
    </disk>
    <interface type='bridge'>
      <mac address='52:54:00:1d:00:02'/>
      <source bridge='br0'/>
      <rom file='/srv/roms/ipxe.rom'/>
    </interface>
  </devices>
</domain>
