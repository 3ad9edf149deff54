<domain type='kvm'>
  <name>dc1</name>
  <uuid>97a44624-4c2c-52b8-ae79-0d0a1d01bdc4</uuid>
  <memory unit='MiB'>512</memory>
  <genid/>
  <os><type machine='pc-q35-7.2'>hvm</type></os>
  <devices>
    <disk type='file'><source file='/srv/images/dc1.img'/><target dev='vda'/></disk>
    <interface type='bridge'><mac address='52:54:00:00:00:07'/><source bridge='br0'/></interface>
  </devices>
</domain>
