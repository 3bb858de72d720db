<?xml version="1.0" encoding="UTF-8"?>
<!-- The format demands a domain and a home page. The project has none, so both use the reserved domain .example. -->
<component type="desktop-application">
  <id>example.ringmaster.ringmaster</id>
  <name>Ringmaster</name>
  <summary>Run a Dynamo-style key-value store and watch it work</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <description>
    <p>
      Ringmaster starts and monitors the nodes of a replicated key-value store, on this machine or on servers. Its window
      shows what the cluster does:
    </p>
    <ul>
      <li>The hash ring, and the nodes that hold each key</li>
      <li>Conflicting versions, and how they came about</li>
      <li>How each request reached its quorum</li>
      <li>What would move before a node joins or leaves</li>
      <li>What still works when links are cut or nodes die</li>
    </ul>
  </description>
  <url type="homepage">https://ringmaster.example/</url>
  <launchable type="desktop-id">ringmaster.desktop</launchable>
  <provides>
    <binary>ringmaster</binary>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
