<?php
// post.php curl|stream URL BODY KEY. Streams ignore proxy variables.
[, $mode, $url, $body, $key] = $argv;
$headers = ['Content-Type: application/x-www-form-urlencoded', ...($key ? ["Idempotency-Key: $key"] : [])];
if ($mode === 'stream') {
    $context = stream_context_create(['http' => ['method' => 'POST', 'header' => $headers, 'content' => $body]]);
    exit(file_get_contents($url, false, $context) === false ? 1 : 0);
}
$curl = curl_init($url);
curl_setopt_array($curl, [CURLOPT_POSTFIELDS => $body, CURLOPT_HTTPHEADER => $headers, CURLOPT_FAILONERROR => true]);
exit(curl_exec($curl) ? 0 : 1);
