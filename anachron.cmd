@echo off
rem Starts Anachron, installed or from its sources; see the script "anachron" beside it for the full story.
rem In the source folder it builds first when there is no build yet, or when a source is newer than the build.
rem cmd replaces %NAMES% before it reads a block, and a ")" in a folder's name would end the block:
rem inside blocks they are in quotes, always.
setlocal EnableExtensions DisableDelayedExpansion
set "HOME_DIR=%~dp0"
set "JAR=%HOME_DIR%scenarios\target\anachron.jar"
set "WORK=%HOME_DIR%scenarios\target\launcher"
set "LOG=%HOME_DIR%target\launcher-build.log"
set "NEEDED=javac.exe"
set "NEEDS=a JDK 17"
set "INSTALLED="
if not exist "%HOME_DIR%pom.xml" if exist "%HOME_DIR%..\lib\anachron.jar" set "INSTALLED=yes"
if defined INSTALLED (
    set "JAR=%HOME_DIR%..\lib\anachron.jar"
    set "WORK=%LOCALAPPDATA%\anachron"
    set "NEEDED=java.exe"
    set "NEEDS=Java 17"
)

rem The newest Java in the usual folders, JAVA_HOME and the PATH.
set "BEST=0"
set "JAVA_DIR="
if defined ANACHRON_JAVA_HOME set "ANACHRON_JAVA_HOME=%ANACHRON_JAVA_HOME:"=%"
if defined ANACHRON_JAVA_HOME (
    call :consider "%ANACHRON_JAVA_HOME%"
    goto found
)
if defined JAVA_HOME set "JAVA_HOME=%JAVA_HOME:"=%"
if defined JAVA_HOME call :consider "%JAVA_HOME%"
for /f "delims=" %%J in ('where "%NEEDED%" 2^>nul') do call :consider "%%~dpJ.."
for /d %%J in ("%ProgramFiles%\Java\*" "%ProgramFiles%\Eclipse Adoptium\*" "%ProgramFiles%\Microsoft\jdk*" "%ProgramFiles%\Zulu\*" "%ProgramFiles%\Amazon Corretto\*" "%USERPROFILE%\.jdks\*") do call :consider "%%~J"
rem A wildcard works in the last part of a path only.
for /d %%J in ("%USERPROFILE%\scoop\apps\*jdk*") do call :consider "%%~J\current"
:found
if not defined JAVA_DIR goto nojava

if defined INSTALLED (
    if not exist "%WORK%" mkdir "%WORK%" 2>nul
    goto start
)
set "STALE="
for /f "delims=" %%S in ('powershell -NoProfile -Command "$j = Get-Item -ErrorAction Ignore -LiteralPath $env:JAR; if (-not $j) { 'first use, about a minute' } else { $h = $env:HOME_DIR; if (Get-ChildItem -Recurse -ErrorAction Ignore ($h + 'pom.xml'), ($h + 'sim-core\src\main'), ($h + 'reports\src\main'), ($h + 'scenarios\src\main'), ($h + 'scenarios\catalogue'), ($h + '*\pom.xml') | Where-Object LastWriteTimeUtc -gt $j.LastWriteTimeUtc | Select-Object -First 1) { 'sources changed' } }"') do set "STALE=%%S"
if not defined STALE goto start

where mvn >nul 2>nul
if errorlevel 1 (
    echo anachron: needs Maven 3.8.7 or newer to build itself, and found none. 1>&2
    echo   Install it from https://maven.apache.org and put its bin folder on the PATH. 1>&2
    exit /b 70
)
echo anachron: building (%STALE%)... 1>&2
if not exist "%HOME_DIR%target" mkdir "%HOME_DIR%target"
pushd "%HOME_DIR%"
set "CALLER_JAVA_HOME=%JAVA_HOME%"
set "JAVA_HOME=%JAVA_DIR%"
call mvn -q -B -ntp -Plauncher package >"%LOG%" 2>&1
set "BUILT=%ERRORLEVEL%"
set "JAVA_HOME=%CALLER_JAVA_HOME%"
popd
if not "%BUILT%"=="0" (
    type "%LOG%" 1>&2
    echo anachron: the build failed; its output is also in "%LOG%" 1>&2
    exit /b 70
)
rem An engine of the old sources would make a page compute something else than the command line.
del /q "%HOME_DIR%scenarios\target\engine.*.lzma" 2>nul
move /y "%WORK%\anachron.jar" "%JAR%" >nul
if errorlevel 1 exit /b 70

:start
rem The first page gets the engine with which it runs scenarios; the script "anachron" says when, and why then.
set "ENGINE=%HOME_DIR%scenarios\target\engine.wasm.lzma"
set "TRIED=%HOME_DIR%target\launcher-engine-tried"
set "NOTE=%HOME_DIR%target\launcher-page"
set "LATER="
if defined INSTALLED goto ready
if not "%~1"=="run" goto ready
if exist "%ENGINE%" goto ready
if /i "%ANACHRON_ENGINE%"=="no" goto ready
if exist "%TRIED%" if /i not "%ANACHRON_ENGINE%"=="yes" goto ready
where mvn >nul 2>nul
if errorlevel 1 goto ready
if exist "%NOTE%" del "%NOTE%"
set LATER="-Danachron.note=%NOTE%"
:ready
rem The compiler's options for short and for long commands; the script "anachron" says why.
set "TUNE="
for %%C in (run shrink odds) do if "%~1"=="%%C" set "TUNE=-XX:TieredStopAtLevel=1"
for %%C in (sweep hunt explore test site) do if "%~1"=="%%C" set "TUNE=-XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000"
if "%~1"=="hunt" set "TUNE=%TUNE% -XX:-OmitStackTraceInFastThrow"
if defined TUNE call :wasm %*
rem JDK 19 and newer keep an archive of loaded classes by themselves.
set "ARCHIVE="
if %BEST% geq 19 set ARCHIVE=-XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=%WORK%\classes-%BEST%.jsa"
for /f "tokens=2 delims=:." %%C in ('chcp') do set "CODE_PAGE=%%C"
chcp 65001 >nul
"%JAVA_DIR%\bin\java.exe" -Xshare:auto %ARCHIVE% -XX:-PrintWarnings -Xlog:disable -XX:+UseSerialGC %TUNE% -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 %LATER% %ANACHRON_JAVA_OPTS% -jar "%JAR%" %*
set "RESULT=%ERRORLEVEL%"
if defined LATER if exist "%NOTE%" call :engine %*
chcp %CODE_PAGE% >nul
exit /b %RESULT%

rem The interpreter of WebAssembly runs for long.
:wasm
if "%~1"=="" exit /b 0
if /i "%~x1"==".wasm" set "TUNE="
shift
goto wasm

rem Builds the engine, then writes the page again. Its path is in the note.
:engine
set "PAGE="
for /f "usebackq delims=" %%P in ("%NOTE%") do set "PAGE=%%~fP"
if not defined PAGE exit /b 0
for %%P in ("%PAGE%") do set "RESULT_DIR=%%~dpP."
set "LESSON="
:argument
if "%~1"=="--lesson" set "LESSON=--lesson"
shift
if not "%~1"=="" goto argument
type nul >"%TRIED%"
echo anachron: the result is there. Building the engine with which the page runs scenarios itself (once, about a minute; Ctrl+C leaves the page as it is)... 1>&2
set "LOG=%HOME_DIR%target\launcher-engine.log"
pushd "%HOME_DIR%"
set "JAVA_HOME=%JAVA_DIR%"
call mvn -q -B -ntp -Plauncher,engine -Danachron.without-javascript -pl scenarios/browser -am process-classes >"%LOG%" 2>&1
popd
if not exist "%ENGINE%" (
    echo anachron: the engine could not be built, so the page only shows; see "%LOG%" 1>&2
    exit /b 0
)
"%JAVA_DIR%\bin\java.exe" -Xshare:auto -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -jar "%JAR%" report "%RESULT_DIR%" --out "%NOTE%.html" %LESSON% >nul
if errorlevel 1 exit /b 0
move /y "%NOTE%.html" "%PAGE%" >nul
echo anachron: the page now runs scenarios: "%PAGE%" 1>&2
exit /b 0

rem Keeps the folder if it holds a JDK that is newer than the best so far.
:consider
if not exist "%~1\bin\%NEEDED%" exit /b 0
set "FEATURE="
for /f "tokens=2 delims==.-+" %%V in ('findstr /b "JAVA_VERSION=" "%~1\release" 2^>nul') do set "FEATURE=%%~V"
if not defined FEATURE exit /b 0
set "FEATURE=%FEATURE:"=%"
if %FEATURE% lss 17 exit /b 0
if %FEATURE% leq %BEST% exit /b 0
set "BEST=%FEATURE%"
set "JAVA_DIR=%~f1"
exit /b 0

:nojava
echo anachron: needs %NEEDS% or newer, and found none. 1>&2
echo   Install one, for example: winget install EclipseAdoptium.Temurin.25.JDK 1>&2
echo   If you have one already, set JAVA_HOME to its folder. 1>&2
exit /b 70
