<?xml version="1.0" encoding="UTF-8"?>
<ruleset name="tests" xmlns="http://pmd.sourceforge.net/ruleset/2.0.0">
  <description>PMD's recommended rules, without those that are wrong for these tests</description>
  <rule ref="rulesets/java/quickstart.xml">
    <!-- Tests bind the loopback address. -->
    <exclude name="AvoidUsingHardCodedIP"/>
    <!-- A volatile field is the simplest way to steer another thread. -->
    <exclude name="AvoidUsingVolatile"/>
    <!-- These do not know that JUnit closes a field with @AutoClose. -->
    <exclude name="CloseResource"/>
    <exclude name="SingularField"/>
    <!-- No null crosses a boundary, so this would only hide one. -->
    <exclude name="LiteralsFirstInComparisons"/>
    <!-- A program of one file has no package. -->
    <exclude name="NoPackage"/>
    <!-- A stub throws exactly the exception that its test hands to it, and its other methods are empty. -->
    <exclude name="PreserveStackTrace"/>
    <exclude name="UncommentedEmptyMethodBody"/>
    <!-- An empty constructor declares what the initializers of fields throw. -->
    <exclude name="UncommentedEmptyConstructor"/>
    <!-- It cannot tell overloads apart, because PMD runs without the compiled classes. -->
    <exclude name="UnusedPrivateMethod"/>
  </rule>
</ruleset>
