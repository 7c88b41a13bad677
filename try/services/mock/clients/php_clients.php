<?php
// Prepended by `ackboard try` when it mocks a host. Stripe's SDK ignores curl.cainfo and brings its own certificate
// authorities. Composer does not load a class again, so this file can load that one first.
(static function (): void {
    $folder = dirname((string) realpath($_SERVER['SCRIPT_FILENAME'] ?? '.'));
    for (; getenv('ACKBOARD_AUTHORITY') && $folder !== dirname($folder); $folder = dirname($folder)) {
        $settings = "$folder/vendor/stripe/stripe-php/lib/Stripe.php";
        if (is_file($settings) && is_file("$folder/vendor/autoload.php")) {
            require_once $settings;
            \Stripe\Stripe::setCABundlePath(getenv('ACKBOARD_AUTHORITY'));
            return;
        }
    }
})();
