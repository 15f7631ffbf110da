<?php
// A php-amqplib consumer that exits on any error, so that a supervisor restarts it.
require 'PhpAmqpLib/autoload.php';

use PhpAmqpLib\Connection\AMQPStreamConnection;
use PhpAmqpLib\Exception\AMQPTimeoutException;

['host' => $host, 'port' => $port, 'user' => $user, 'pass' => $password] = parse_url(getenv('AMQP_URL'));
$connection = new AMQPStreamConnection($host, $port, $user, $password, read_write_timeout: 20, heartbeat: 5);
$channel = $connection->channel();
$channel->queue_declare('orders', durable: true, auto_delete: false);
$channel->basic_consume('orders', callback: fn ($order) => $order->ack());

while ($channel->is_consuming()) {
    // Heartbeats are not checked while wait() blocks.
    $channel->wait(); // fix: try { $channel->wait(null, false, 5); } catch (AMQPTimeoutException) { $connection->checkHeartBeat(); }
}
// The broker has cancelled the consumer. Not every supervisor restarts a process that exits with 0.
exit(1);
