@echo off
rem Starts Anachron with the newest Java and the options in lib\java-options.txt.
rem cmd replaces %NAMES% before it reads a block, and a ")" in a folder's name would end the block:
rem inside blocks they are in quotes, always.
setlocal EnableExtensions DisableDelayedExpansion
set "LIB_DIR=%~dp0..\lib"
set "JAR=%LIB_DIR%\anachron.jar"
if defined ANACHRON_BUILT set "JAR=%ANACHRON_BUILT%"
set "WORK=%LOCALAPPDATA%\anachron"
set "NEEDED=java.exe"
set "NEEDS=Java 25"
call "%LIB_DIR%\find-java.cmd"
if errorlevel 1 exit /b 70
if not exist "%WORK%" mkdir "%WORK%" 2>nul

rem Each word that applies becomes a variable. Shifting leaves the list of all arguments as it is.
set "KEY_all=yes"
set "KEY_script=yes"
set "KEY_%~1=yes"
:argument
set "WORD=%~1"
if not defined WORD goto options
if "%WORD:~0,2%"=="--" set "KEY_%~1=yes"
set "KEY_%~x1=yes"
shift
goto argument
:options
set "TUNE="
for /f "usebackq eol=# tokens=1* delims=:" %%A in ("%LIB_DIR%\java-options.txt") do call :add "%%B" %%A

rem Java refuses to start with two collectors, so one that the user chose replaces ours.
(set JAVA_TOOL_OPTIONS & set JDK_JAVA_OPTIONS & set _JAVA_OPTIONS & set ANACHRON_JAVA_OPTS) 2>nul | findstr /r "XX:+UseG1GC XX:+UseZGC XX:+UseShenandoahGC XX:+UseSerialGC XX:+UseParallelGC" >nul
if errorlevel 1 goto start
if not defined TUNE goto start
set "TUNE=%TUNE:-XX:-UseSerialGC -XX:+UseParallelGC=%"
set "TUNE=%TUNE:-XX:+UseSerialGC=%"

:start
rem Java keeps an archive of loaded classes by itself.
set ARCHIVE=-XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=%WORK%\classes-%BEST%.jsa"
for /f "tokens=2 delims=:." %%C in ('chcp') do set "CODE_PAGE=%%C"
chcp 65001 >nul
"%JAVA_DIR%\bin\java.exe" %ARCHIVE% %TUNE% %ANACHRON_JAVA_OPTS% -jar "%JAR%" %*
set "RESULT=%ERRORLEVEL%"
chcp %CODE_PAGE% >nul
exit /b %RESULT%

rem Adds the options of a line if one of its words applies.
:add
if "%~2"=="" exit /b 0
if defined KEY_%~2 set "TUNE=%TUNE%%~1"
shift /2
goto add
