<?php
// Symfony Messenger on php-amqp, with the middleware and the retries of FrameworkBundle. Nothing restarts a worker that
// exits. `../messages/driver-process.ts` describes the settings and the output.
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
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;
use Symfony\Component\Messenger\{Envelope, MessageBus, Worker};

const TURN_S = 0.05;

class Job
{
    public function __construct(public string $text) {}
}

/** A body is the job's text, so that the recorder can write and read it. */
class TextSerializer implements SerializerInterface
{
    public function decode(array $encodedEnvelope): Envelope
    {
        return new Envelope(new Job($encodedEnvelope['body']));
    }

    public function encode(Envelope $envelope): array
    {
        return ['body' => $envelope->getMessage()->text];
    }
}

function readStart(): float
{
    echo "ready\n";
    return (int) fgets(STDIN) / 1000;
}

function sleepUntil(float $time): void
{
    usleep((int) max(0, 1e6 * ($time - microtime(true))));
}

function runPublisher(AmqpTransport $transport): void
{
    $start = readStart();
    for ($id = 0; $id < getenv('MESSAGES'); $id++) {
        sleepUntil($start + $id * TURN_S);
        try {
            $transport->send(new Envelope(new Job(str_pad("#$id", 100))));
            echo "accepted #$id\n";
        } catch (Throwable $error) {
            echo "failed #$id {$error->getMessage()}\n";
        }
    }
    fgets(STDIN);
}

function runConsumer(AmqpTransport $transport): void
{
    $handle = function (Job $job) {
        usleep(1000 * getenv('HANDLER_MS'));
        echo "processed $job->text\n";
    };
    $bus = new MessageBus([
        new RejectRedeliveredMessageMiddleware(),
        new HandleMessageMiddleware(new HandlersLocator([Job::class => [$handle]])),
    ]);
    $events = new EventDispatcher();
    $events->addSubscriber(new SendFailedMessageForRetryListener(
        new ServiceLocator(['work' => fn () => $transport]),
        new ServiceLocator(['work' => fn () => new MultiplierRetryStrategy(3, 1000, 2)]),
    ));
    sleepUntil(readStart());
    (new Worker(['work' => $transport], $bus, $events))->run();
}

$address = sprintf('amqp://guest:guest@%s:%s/%s/work', getenv('HOST'), getenv('PORT'), getenv('VHOST'));
$options = getenv('CONFIRMS') === '1' ? ['confirm_timeout' => 5] : [];
$transport = new AmqpTransport(Connection::fromDsn($address, $options), new TextSerializer());
getenv('ROLE') === 'publish' ? runPublisher($transport) : runConsumer($transport);
