#!/bin/sh
# install.sh FOLDER: fetches Apache Kafka's jars, and builds the consumers of kafka_clients.py.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
mkdir -p "$1"
cd "$1"

# build SOURCE COMMAND...: runs the command in a copy of the folder, unless that copy is current.
build() {
  name=$(basename "$1")
  pinned=$(find "$1" -type f -exec cat {} + | cksum)
  [ "$(cat "$name/built" 2>/dev/null)" != "$pinned" ] || return 0
  rm -rf "$name"
  cp -R "$1" .
  shift
  (cd "$name" && "$@" && echo "$pinned" >built)
}

export MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS-}"
build "$here/broker" mvn --batch-mode --quiet dependency:copy-dependencies -DoutputDirectory=libs
for project in "$here/spring-kafka" "$here/spring-amqp" "$here/spring-timer" "$here/../../../examples/spring-inbox"; do
  build "$project" mvn --batch-mode --quiet package
done
build "$here/go" go build -o bin/ ./...
touch installed
