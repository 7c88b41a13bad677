<?php
// A job on Laravel's database queue, and what `artisan queue:work --tries=5 --backoff=5` does with it.
// With a payment as its argument, this adds one. BROKEN=1 leaves out the deduplication, and STALE=1 the reconnection.
// With MODEL=1, the job has an order's model instead of the payment.
require 'Illuminate/Queue/autoload.php';
require 'Illuminate/Events/autoload.php';

use Illuminate\Contracts\{Bus, Container\Container, Debug\ExceptionHandler, Queue\ShouldQueue};
use Illuminate\Database\Capsule\Manager as DB;
use Illuminate\Queue\{Capsule\Manager, Connectors\DatabaseConnector, Events\JobFailed, Events\Looping};
use Illuminate\Queue\{Failed\DatabaseUuidFailedJobProvider, InteractsWithQueue, SerializesModels, Worker, WorkerOptions};

class Order extends Illuminate\Database\Eloquent\Model
{
    public $timestamps = false;
    protected $guarded = [];
}

class Credit implements ShouldQueue
{
    use InteractsWithQueue, SerializesModels;

    public function __construct(public string|Order $subject) {}

    public function handle(): void
    {
        $payment = $this->subject->payment ?? $this->subject;
        try {
            DB::transaction(function () use ($payment) {
                if (getenv('BROKEN') || DB::table('applied')->insertOrIgnore(['payment' => $payment])) {
                    DB::table('ledger')->insert(['payment' => $payment, 'amount' => 999]);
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
$db->bootEloquent();
$app = $db->getContainer();
$app->instance(Container::class, $app);
$app->instance(Bus\Dispatcher::class, new Illuminate\Bus\Dispatcher($app));
$app->instance(Illuminate\Contracts\Events\Dispatcher::class, $events = new Illuminate\Events\Dispatcher($app));
$queue = new Manager($app);
$queue->addConnector('database', fn () => new DatabaseConnector($db->getDatabaseManager()));
$queue->addConnection(['driver' => 'database', 'table' => 'jobs', 'queue' => 'default', 'retry_after' => 90]);

if ($argc > 1) {
    $queue->getConnection()->push(new Credit(getenv('MODEL') ? Order::firstOrCreate(['payment' => $argv[1]]) : $argv[1]));
    exit;
}
$failed = new DatabaseUuidFailedJobProvider($db->getDatabaseManager(), 'default', 'failed_jobs');
$events->listen(JobFailed::class, fn ($event) => $failed->log('default', 'default', $event->job->getRawBody(), $event->exception));
// After a lost connection during a commit, PDO stays in its transaction, and the worker could never begin another.
$events->listen(Looping::class, function () {
    if (!getenv('STALE') && ($pdo = DB::connection()->getRawPdo()) instanceof PDO && $pdo->inTransaction())
        DB::connection()->disconnect();
});
$worker = new Worker($queue->getQueueManager(), $events, new Errors, fn () => false);
exit($worker->daemon('default', 'default', new WorkerOptions(backoff: 5, maxTries: 1 + (getenv('RETRIES') ?: 4))));
