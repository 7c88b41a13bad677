<?php
// An endpoint for `php -S` that records an event as seen and then credits it, in two commits.
function database(): PDO
{
    $url = parse_url(getenv('DATABASE_URL') ?: '');
    if (!isset($url['host'])) return new PDO('sqlite:' . getenv('SHOP_DB'));
    $driver = $url['scheme'] === 'mysql' ? 'mysql' : 'pgsql';
    return new PDO("$driver:host={$url['host']};port={$url['port']};dbname=ackboard_test", $url['user'], $url['pass'] ?? '');
}

function query(PDO $db, string $sql, string $id): PDOStatement
{
    $statement = $db->prepare($sql);
    $statement->execute([$id]);
    return $statement;
}

$id = file_get_contents('php://input');
$db = database();
if ($id === '' || query($db, 'select id from seen where id = ?', $id)->fetchAll()) return;
query($db, 'insert into seen (id) values (?)', $id); // place: first commit
query($db, 'insert into credits (id) values (?)', $id); // place: credit
