<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>0.2.0-SNAPSHOT</version>
  </parent>
  <artifactId>chain</artifactId>
  <description>Block execution, pure: Merkle state, replay protection, staking, slashing, and the module interface</description>
  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>crypto</artifactId>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <configuration>
          <signaturesFiles>
            <signaturesFile>${maven.multiModuleProjectDirectory}/.mvn/pure-forbidden.txt</signaturesFile>
          </signaturesFiles>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
