<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <!-- The course without the other scenarios: lessons-VERSION.zip. -->
  <id>lessons</id>
  <formats>
    <format>zip</format>
  </formats>
  <baseDirectory>course</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/lessons</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
