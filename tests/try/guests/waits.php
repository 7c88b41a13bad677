<?php
// waits.php php|mysql: waits for 40 s in each way that the runtime or the server has. Each wait must take its time on
// every clock, neither less nor much more. Then it sleeps until ten minutes have passed.
const PAUSE = 40;

function silent_server(): string
{
    static $server;
    return stream_socket_get_name($server ??= stream_socket_server('tcp://127.0.0.1:0'), false);
}

function mysql(): PDO
{
    return new PDO('mysql:host=127.0.0.1;dbname=ackboard_test;port=' . getenv('MYSQL_PORT'), 'root');
}

function php_waits(): array
{
    [$near, $far] = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
    return [
        'sleep' => fn () => sleep(PAUSE),
        'usleep' => fn () => usleep(PAUSE * 1000000),
        'time_nanosleep' => fn () => time_nanosleep(PAUSE, 0),
        'time_sleep_until' => fn () => time_sleep_until(microtime(true) + PAUSE),
        'stream_select' => function () use ($near, $far) {
            [$reads, $none] = [[$near], null];
            stream_select($reads, $none, $none, PAUSE);
        },
        'a read timeout' => fn () => stream_set_timeout($near, PAUSE) && fread($near, 1),
        'pcntl_alarm' => function () {
            pcntl_signal(SIGALRM, fn () => null);
            pcntl_alarm(PAUSE);
            sleep(3600);
        },
        // These are shared extensions, which PHP would bind past the preload.
        'socket_select' => function () {
            socket_create_pair(AF_UNIX, SOCK_STREAM, 0, $pair);
            [$reads, $none] = [[$pair[0]], null];
            socket_select($reads, $none, $none, PAUSE);
        },
        'curl' => function () {
            $request = curl_init('http://' . silent_server());
            curl_setopt_array($request, [CURLOPT_TIMEOUT => PAUSE, CURLOPT_PROXY => '']);
            curl_exec($request);
        },
        'pg_sleep' => fn () => (new PDO('pgsql:'))->query('select pg_sleep(' . PAUSE . ')'),
    ];
}

function mysql_waits(): array
{
    $holder = mysql();
    $holder->exec("create table if not exists locked as select 1 id; create table if not exists held (id int);
                   do get_lock('held', 0); set global event_scheduler = on");
    $failing = fn (string $sql) => function () use ($sql) {
        $db = mysql();
        $db->setAttribute(PDO::ATTR_ERRMODE, PDO::ERRMODE_SILENT);
        foreach (explode(';', strtr($sql, ['?' => PAUSE])) as $statement) $db->query($statement);
    };
    $while = fn (string $begin, string $sql) => function () use ($holder, $failing, $begin, $sql) {
        $holder->exec($begin);
        $failing($sql)();
        $holder->exec('rollback; unlock tables');
    };
    $until = function (string $sql) use ($holder) {
        while (!$holder->query($sql)->fetchColumn()) sleep(1);
    };
    return [
        'sleep' => $failing('do sleep(?)'),
        'get_lock' => $failing("do get_lock('held', ?)"),
        'max_statement_time' => $failing('set max_statement_time = ?; select sleep(3600)'),
        'a row lock' => $while('begin; select * from locked for update', 'set innodb_lock_wait_timeout = ?; delete from locked'),
        'a table lock' => $while('lock tables held write', 'set lock_wait_timeout = ?; select * from held'),
        'now' => fn () => $until('select now(6) >= ' . $holder->quote($holder->query('select now(6) + interval ' . PAUSE . ' second')->fetchColumn())),
        'wait_timeout' => function () use ($until) {
            $idle = mysql();
            $idle->exec("do get_lock('idle', 0); set wait_timeout = " . PAUSE);
            $until("select is_free_lock('idle')");
        },
        'an event' => function () use ($holder, $until) {
            $holder->exec('create event later on schedule at now() + interval ' . PAUSE . ' second do delete from locked');
            $until('select count(*) = 0 from locked');
        },
    ];
}

$end = microtime(true) + 600;
foreach ($argv[1] === 'php' ? php_waits() : mysql_waits() as $name => $wait) {
    [$date, $uptime] = [microtime(true), hrtime(true)];
    $wait();
    foreach ([microtime(true) - $date, (hrtime(true) - $uptime) / 1e9] as $length) {
        if ($length > PAUSE - 1.5 && $length < PAUSE + 10) continue;
        file_put_contents('wrong_waits', "$name took $length s\n", FILE_APPEND);
    }
}
time_sleep_until($end);
