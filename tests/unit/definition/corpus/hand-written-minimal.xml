<domain type='kvm'>
  <name>tiny</name>
  <uuid>96a44624-4c2c-52b8-ae79-0d0a1d01bdc4</uuid>
  <memory unit='MiB'>512</memory>
  <os><type>hvm</type></os>
  <devices>
    <disk type='file'><source file='/srv/images/tiny.img'/><target dev='vda'/></disk>
    <interface type='bridge'><source bridge='br0'/></interface>
  </devices>
</domain>
