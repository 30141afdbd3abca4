<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate-parent</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>apps</artifactId>
  <packaging>pom</packaging>
  <description>The applications of the standard distribution</description>
  <modules>
    <module>decisions/core</module>
    <module>decisions/plugin</module>
    <module>approvals/core</module>
    <module>approvals/plugin</module>
    <module>log/core</module>
    <module>log/plugin</module>
    <module>abci/core</module>
    <module>abci/plugin</module>
  </modules>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of the modules above use the helpers of these tests. -->
            <id>tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skipIfEmpty>true</skipIfEmpty>
              <!-- The modules above have their own list of applications. -->
              <excludes>
                <exclude>META-INF/quorate/**</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
