<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<cliOutput>
  <healInfo>
    <bricks>
      <brick hostUuid="05f6e2b9-6e55-4eb6-8e2a-f3d10d5df34a">
        <name>pi1:/gluster/volumes/r2</name>
        <file gfid="48c6da7a-3706-4364-95f5-31c6c24869a2">/f</file>
        <file gfid="1e444089-3445-453f-8834-72e0b6ff3ba2">/d</file>
        <status>Connected</status>
        <numberOfEntries>2</numberOfEntries>
      </brick>
      <brick hostUuid="b15d3617-5691-42d6-9c1f-15203747000b">
        <name>pi2:/gluster/volumes/r2</name>
        <file gfid="48c6da7a-3706-4364-95f5-31c6c24869a2">/f</file>
        <file gfid="1e444089-3445-453f-8834-72e0b6ff3ba2">/d</file>
        <status>Connected</status>
        <numberOfEntries>2</numberOfEntries>
      </brick>
    </bricks>
  </healInfo>
  <opRet>0</opRet>
  <opErrno>0</opErrno>
  <opErrstr/>
</cliOutput>
