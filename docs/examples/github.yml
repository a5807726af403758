# .github/workflows/sweep.yml, for a repository with scenarios in scenarios/ and Anachron's sources in anachron/.
name: sweep
on: [push]
env:
  MAVEN_ARCHIVE: https://archive.apache.org/dist/maven/maven-3/3.10.3/binaries/apache-maven-3.10.3-bin.tar.gz
  MAVEN_HOME: /tmp/apache-maven-3.10.3
jobs:
  part:
    runs-on: ubuntu-latest
    strategy:
      matrix:
        part: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
        with: { submodules: true }
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25 }
      - name: Install Maven
        run: curl -fsS "$MAVEN_ARCHIVE" | tar xz -C /tmp
      - name: Run a part
        run: |
          code=0
          ./anachron/anachron sweep scenarios/mine.yaml --seeds 1..10000 \
            --shard ${{ matrix.part }}/4 --out part-${{ matrix.part }} || code=$?
          test $code -ne 2 -a $code -ne 70
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.part }}
          path: part-${{ matrix.part }}
  whole:
    needs: part
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { submodules: true }
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25 }
      - name: Install Maven
        run: curl -fsS "$MAVEN_ARCHIVE" | tar xz -C /tmp
      - uses: actions/download-artifact@v8
      - name: Put the parts together
        run: ./anachron/anachron merge part-1 part-2 part-3 part-4 --out sweep --junit sweep.xml
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: sweep
          path: |
            sweep
            sweep.xml
