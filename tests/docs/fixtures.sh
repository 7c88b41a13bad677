# shellcheck shell=bash
# Makes the current folder a built checkout for shell_blocks.py, and supplies the reader's own programs and servers.
GUESTS=$ROOT/tests/try/guests
tar -C "$ROOT" --exclude=./build --exclude=./.git --exclude=node_modules -cf - . | tar --no-same-owner -xf -
mkdir -p build/{release,web} home
ln -s "$BUILD"/ackboard{,-player,_*_tests} build/release
PATH=$BUILD:$PATH:$ROOT/build/moto/bin
HOME=$PWD/home
unset XDG_CONFIG_HOME XDG_DATA_HOME

# The real ./dev runs, but finds nothing to install or compile.
bash -c 'source ./dev help >/dev/null; for each in base try play web; do requirements $each >build/.installed-$each; done'
bash -c 'source ./dev help >/dev/null
  micromamba() { install -D /dev/null "$5/lib/emscripten-0/.emscripten"; }
  need_emscripten 2>/dev/null && forget_other_environment web'
touch -d yesterday CMakePresets.json build/.installed-*
mkdir -p build/sources/{imgui-0,boost,libyaml,zlib}
echo 'build ackboard ackboard-player: phony' | tee build/web/build.ninja >build/release/build.ninja
printf 'ACKBOARD_%s:STRING=AUTO\n' TRY PLAYER >build/release/CMakeCache.txt

expect_status() {
  (($1 == $2)) || { echo "The status was $1." && exit 1; }
}

# selects_tests VARIABLE=1 PROGRAM FILTER: the program knows the variable, and the filter selects a test.
selects_tests() {
  grep -q "${1%=*}" "$2" && "${@:2}" --list-tests | grep -E '^[1-9][0-9]* matching test case'
}

await_port() {
  timeout 300 bash -c "until : >/dev/tcp/127.0.0.1/$1; do sleep 0.1; done" 2>/dev/null
}

player_without_window() {
  rm build/release/ackboard-player
  printf '#!/bin/bash\nexec %q "$@" --screenshot screen.png\n' "$BUILD/ackboard-player" >build/release/ackboard-player
  chmod +x build/release/ackboard-player
}

built_site() {
  [[ -f $ROOT/build/web/site/index.html ]] || ACKBOARD=$BUILD/ackboard "$ROOT/dev" web --build
  cp -rL "$ROOT/build/web/site" build/web
  rm build/web/site/index.html
}

one_board_per_folder() {
  local boards=(tests/try/boards/*.json)
  find scenarios levels/data tests/try/boards -name '*.json' \
    ! -name mini-board.json ! -name delivered-twice.json ! -path "${boards[0]}" -delete
}

redis() {
  redis-server --bind 127.0.0.1 --port "$1" --save '' >/dev/null &
  await_port "$1"
}

# node_program FILE PROGRAM ARGUMENT...: writes a file that runs one of the tests' consumers.
node_program() {
  echo "process.argv.push(...'${*:3}'.split(' ')); require('$GUESTS/sdk/$2');" >"$1"
}

# job_queue LIBRARY URL
job_queue() {
  node_program add.js job_worker.js "$1" add "$2"
  node_program worker.js job_worker.js "$1" naive
}

# Writes an endpoint that runs this shell command, a JavaScript template, before each charge.
endpoint_that_runs() {
  local call="await require('util').promisify(require('child_process').exec)(\`$1\`);"
  sed "s#^function charge(order) {#async & $call#" examples/webhook.js >server.js
}

redis_endpoint() {
  endpoint_that_runs "redis-cli -p \${$1} hincrby credits \${order} 1"
}

# The endpoint fails unless the order exists.
orders_endpoint() {
  echo 'create table orders (id text, status text)' >schema.sql
  [[ -z ${DB-} ]] || psql "$DB" -f schema.sql
  endpoint_that_runs "psql \$DATABASE_URL -c \"select 1 / count(*) from orders where id = '\${order}'\""
}

table_queue() {
  psql "$DB" -c "create table jobs (payment text, state text default 'new')"
  cat >worker.py <<'END'
import os, time, urllib.request, psycopg2
database = psycopg2.connect(os.environ["DATABASE_URL"])
while True:
    with database, database.cursor() as rows:
        rows.execute("select payment from jobs where state = 'new' limit 1 for update")
        for (payment,) in rows.fetchall():
            urllib.request.urlopen(os.environ["PAYMENTS_URL"] + "/v1/charges", payment.encode()).close()
            rows.execute("update jobs set state = 'done' where payment = %s", [payment])
    time.sleep(0.1)
END
}
