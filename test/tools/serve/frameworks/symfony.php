<?php
// Symfony Messenger, wired as FrameworkBundle wires it: `send FIRST LAST` dispatches jobs, and `work` runs a worker.
require 'Symfony/Component/DependencyInjection/autoload.php';
require 'Symfony/Component/EventDispatcher/autoload.php';
require 'Symfony/Component/Messenger/autoload.php';
require 'Symfony/Component/Messenger/Bridge/Amqp/autoload.php';

use Symfony\Component\DependencyInjection\ServiceLocator;
use Symfony\Component\EventDispatcher\EventDispatcher;
use Symfony\Component\Messenger\Bridge\Amqp\Transport\{AmqpTransport, Connection};
use Symfony\Component\Messenger\EventListener\SendFailedMessageForRetryListener;
use Symfony\Component\Messenger\Handler\HandlersLocator;
use Symfony\Component\Messenger\Middleware\{HandleMessageMiddleware, RejectRedeliveredMessageMiddleware};
use Symfony\Component\Messenger\Retry\MultiplierRetryStrategy;
use Symfony\Component\Messenger\{Envelope, MessageBus, Worker};

class Job
{
    public function __construct(public int $number) {}
}

$transport = new AmqpTransport(Connection::fromDsn(rtrim(getenv('AMQP_URL'), '/') . '/%2f/jobs'));

if ($argv[1] === 'send') {
    for ($number = (int) $argv[2]; $number <= $argv[3]; $number++) {
        $transport->send(new Envelope(new Job($number)));
    }
    exit;
}

$handle = function (Job $job) {
    echo "start $job->number\n";
    if ($job->number === 7) {
        throw new RuntimeException('poison');
    }
    usleep($job->number > 10 && getenv('HOLD') ? 3_600_000_000 : 50_000);
    echo "done $job->number\n";
};
$bus = new MessageBus([
    new RejectRedeliveredMessageMiddleware(),
    new HandleMessageMiddleware(new HandlersLocator([Job::class => [$handle]])),
]);
$events = new EventDispatcher();
$events->addSubscriber(new SendFailedMessageForRetryListener(
    new ServiceLocator(['jobs' => fn () => $transport]),
    new ServiceLocator(['jobs' => fn () => new MultiplierRetryStrategy(3, 100, 2)]),
));
(new Worker(['jobs' => $transport], $bus, $events))->run(['sleep' => 100_000]);
