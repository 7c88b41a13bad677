<?php
// A job on Laravel's database queue, and what `artisan queue:work --tries=5 --backoff=5` does with it.
// With a payment as its argument, this adds one. BROKEN=1 leaves out the deduplication.
require 'Illuminate/Queue/autoload.php';
require 'Illuminate/Events/autoload.php';

use Illuminate\Contracts\{Bus, Container\Container, Debug\ExceptionHandler, Queue\ShouldQueue};
use Illuminate\Database\Capsule\Manager as DB;
use Illuminate\Queue\{Capsule\Manager, Connectors\DatabaseConnector, Events\JobFailed, InteractsWithQueue};
use Illuminate\Queue\{Failed\DatabaseUuidFailedJobProvider, Worker, WorkerOptions};

class Credit implements ShouldQueue
{
    use InteractsWithQueue;

    public function __construct(private string $payment) {}

    public function handle(): void
    {
        try {
            DB::transaction(function () {
                if (getenv('BROKEN') || DB::table('applied')->insertOrIgnore(['payment' => $this->payment])) {
                    DB::table('ledger')->insert(['payment' => $this->payment, 'amount' => 999]);
                }
            });
        } catch (PDOException $error) {
            if (!getenv('DROPS') || $this->attempts() === 1) throw $error;
        }
    }
}

class Errors implements ExceptionHandler
{
    public function report(Throwable $error) { error_log($error->getMessage()); }
    public function shouldReport(Throwable $error) { return true; }
    public function render($request, Throwable $error) {}
    public function renderForConsole($output, Throwable $error) {}
}

$db = new DB;
$db->addConnection(['url' => getenv('DATABASE_URL')]);
$db->setAsGlobal();
$app = $db->getContainer();
$app->instance(Container::class, $app);
$app->instance(Bus\Dispatcher::class, new Illuminate\Bus\Dispatcher($app));
$app->instance(Illuminate\Contracts\Events\Dispatcher::class, $events = new Illuminate\Events\Dispatcher($app));
$queue = new Manager($app);
$queue->addConnector('database', fn () => new DatabaseConnector($db->getDatabaseManager()));
$queue->addConnection(['driver' => 'database', 'table' => 'jobs', 'queue' => 'default', 'retry_after' => 90]);

if ($argc > 1) {
    $queue->getConnection()->push(new Credit($argv[1]));
    exit;
}
$failed = new DatabaseUuidFailedJobProvider($db->getDatabaseManager(), 'default', 'failed_jobs');
$events->listen(JobFailed::class, fn ($event) => $failed->log('default', 'default', $event->job->getRawBody(), $event->exception));
$worker = new Worker($queue->getQueueManager(), $events, new Errors, fn () => false);
exit($worker->daemon('default', 'default', new WorkerOptions(backoff: 5, maxTries: 1 + (getenv('RETRIES') ?: 4))));
