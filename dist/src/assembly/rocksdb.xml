<?xml version="1.0" encoding="UTF-8"?>
<!-- RocksDB's jar for the distribution: its own has native code for 15 platforms, 90 MB. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>rocksdb</id>
  <formats>
    <format>jar</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <dependencySets>
    <dependencySet>
      <includes>
        <include>org.rocksdb:rocksdbjni</include>
      </includes>
      <unpack>true</unpack>
      <unpackOptions>
        <excludes>
          <exclude>*.dll</exclude>
          <exclude>*.jnilib</exclude>
          <exclude>*-linux32*</exclude>
          <exclude>*-ppc64le*</exclude>
          <exclude>*-riscv64*</exclude>
          <exclude>*-s390x*</exclude>
        </excludes>
      </unpackOptions>
    </dependencySet>
  </dependencySets>
</assembly>
