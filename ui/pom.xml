<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.personalcontainers</groupId>
    <artifactId>personal-containers</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ui</artifactId>
  <name>Web UI</name>

  <properties>
    <skipTests>false</skipTests>
    <check.skip>${skipTests}</check.skip>
    <!-- Checks the formatting of the Java files of all modules. See the parent POM. -->
    <format.skip>false</format.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>check</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${check.skip}</skip>
              <executable>${project.basedir}/npm.sh</executable>
              <commandlineArgs>run check</commandlineArgs>
            </configuration>
          </execution>
          <!-- In this phase, so that compiling and running single Java tests needs no Node.js. -->
          <execution>
            <id>build</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/build.sh</executable>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <!-- -Dquick, -Dmaven.test.skip=true and -Dtest=NAME skip "npm run check". -->
  <profiles>
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <check.skip>true</check.skip>
        <format.skip>true</format.skip>
      </properties>
    </profile>
    <profile>
      <id>no-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
        </property>
      </activation>
      <properties>
        <check.skip>true</check.skip>
      </properties>
    </profile>
    <profile>
      <id>selected-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <check.skip>true</check.skip>
      </properties>
    </profile>
  </profiles>
</project>
