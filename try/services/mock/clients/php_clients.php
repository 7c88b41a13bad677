<?php
// Prepended by `ackboard try` when it mocks a host. Stripe's SDK ignores curl.cainfo and brings its own certificate
// authorities. Composer does not load a class again, so this file can load the SDK's settings first.
(static function (): void {
    $folder = dirname((string) realpath($_SERVER['SCRIPT_FILENAME'] ?? '.'));
    for (; getenv('ACKBOARD_AUTHORITY') && $folder !== dirname($folder); $folder = dirname($folder)) {
        $library = "$folder/vendor/stripe/stripe-php/lib";
        if (!is_file("$library/Stripe.php") || !is_file("$folder/vendor/autoload.php")) {
            continue;
        }
        $load = static function (string $class) use ($library): void {
            require_once $library . strtr(substr($class, strlen('Stripe')), '\\', '/') . '.php';
        };
        spl_autoload_register($load);
        \Stripe\Stripe::setCABundlePath(getenv('ACKBOARD_AUTHORITY'));
        spl_autoload_unregister($load);
        return;
    }
})();
