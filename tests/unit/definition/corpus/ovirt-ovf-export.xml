<?xml version='1.0' encoding='UTF-8'?>
<ovf:Envelope xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1/" xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData" ovf:version="4.4.0.0">
  <References>
    <File ovf:href="5a7a/0c1b" ovf:id="0c1b" ovf:size="10737418240"/>
  </References>
  <Content ovf:id="out">
    <Name>erp</Name>
  </Content>
</ovf:Envelope>
