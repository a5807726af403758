name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      extent:
        description: The cases of the long tests
        type: choice
        options: [sample, all]

permissions:
  contents: read

env:
  MAVEN: 3.10.3

jobs:
  tests:
    runs-on: ubuntu-latest
    # .ci/run installs browsers and servers by Debian's names.
    container:
      image: debian:12
      options: --init --shm-size=1g
    env:
      LC_ALL: C.UTF-8
    steps:
      - run: |
          apt-get update
          apt-get install -y ca-certificates curl fontconfig gcc git procps python3
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven
        shell: bash
        run: |
          cd "$RUNNER_TEMP"
          curl -fsS "https://archive.apache.org/dist/maven/maven-3/$MAVEN/binaries/apache-maven-$MAVEN-bin.tar.gz" | tar xz
          echo "$RUNNER_TEMP/apache-maven-$MAVEN/bin" >> "$GITHUB_PATH"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      # Firefox refuses to run as root in another user's home, which GitHub sets.
      - run: HOME=/root .ci/run ${{ inputs.extent }}

  first-command:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, launcher: ./anachron }
          - { os: windows-latest, launcher: .\anachron }
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven
        shell: bash
        run: |
          cd "$RUNNER_TEMP"
          curl -fsS "https://archive.apache.org/dist/maven/maven-3/$MAVEN/binaries/apache-maven-$MAVEN-bin.tar.gz" | tar xz
          echo "$RUNNER_TEMP/apache-maven-$MAVEN/bin" >> "$GITHUB_PATH"
      - run: ${{ matrix.launcher }} run dethroned-leader
      - run: test -s out/dethroned-leader/7/report.html
        shell: bash
