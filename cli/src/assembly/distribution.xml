<?xml version="1.0" encoding="UTF-8"?>
<!-- What a machine with a Java runtime needs to run Quorate, and nothing else: unpacked, bin/quorate starts it. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>distribution</id>
  <formats>
    <format>tar.gz</format>
    <!-- The module e2e runs this one. -->
    <format>dir</format>
  </formats>
  <baseDirectory>quorate-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.basedir}/../scripts</directory>
      <outputDirectory>bin</outputDirectory>
      <includes>
        <include>quorate</include>
        <include>class-archive</include>
      </includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/lib</directory>
      <outputDirectory>lib</outputDirectory>
      <excludes>
        <exclude>rocksdbjni-*.jar</exclude>
        <exclude>ipkcs11wrapper-*.jar</exclude>
      </excludes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/distribution</directory>
      <outputDirectory>lib</outputDirectory>
    </fileSet>
    <fileSet>
      <!-- Error messages point to these pages. -->
      <directory>${project.basedir}/../docs</directory>
      <outputDirectory>docs</outputDirectory>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${project.build.directory}/${project.build.finalName}.jar</source>
    </file>
    <file>
      <source>${project.basedir}/../LICENSE</source>
    </file>
    <file>
      <source>${project.basedir}/../config/node.example.toml</source>
    </file>
    <file>
      <source>${project.basedir}/../config/nginx/quorate.conf</source>
      <outputDirectory>config/nginx</outputDirectory>
    </file>
    <file>
      <source>${project.basedir}/../config/jvm.options</source>
      <outputDirectory>config</outputDirectory>
    </file>
  </files>
</assembly>
