<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>0.8.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>sdk-junit</artifactId>
  <description>A JUnit extension that runs a devnet for the tests of a service</description>
  <!-- The service's build chooses between sdk and sdk-shaded, and the version of JUnit. -->
  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>sdk</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
