# Bunny with its automatic recovery. `../messages/driver-process.ts` describes the settings and the output.
require 'bunny'

TURN_S = 0.05
$stdout.sync = true

def report(line) = $stdout.write("#{line}\n")
def sleep_until(time) = sleep([0, time - Time.now.to_f].max)
def open_channel = Bunny.new(host: ENV['HOST'], port: ENV['PORT'].to_i, vhost: ENV['VHOST']).start.create_channel

def read_start
  report 'ready'
  $stdin.gets.to_i / 1000.0
end

def run_publisher(confirms)
  channel = open_channel
  channel.confirm_select if confirms
  start = read_start
  timed_out_at = 0
  ENV['MESSAGES'].to_i.times do |id|
    due = start + (id * TURN_S)
    next if due < timed_out_at

    sleep_until due
    transport = channel.connection.transport
    channel.default_exchange.publish("##{id}".ljust(100), routing_key: 'work', persistent: true)
    report(!confirms || channel.wait_for_confirms ? "accepted ##{id}" : "failed ##{id} nacked")
  rescue StandardError => e
    report "failed ##{id} #{e.class}"
    # The wait for a confirm outlasts a lost connection. The turns in that time had no connection either.
    timed_out_at = Time.now.to_f if e.is_a?(Timeout::Error) && channel.connection.transport != transport
  end
end

def run_consumer(manual_ack)
  sleep_until read_start
  channel = open_channel
  channel.prefetch(ENV['PREFETCH'].to_i) if manual_ack
  channel.queue('work', durable: true).subscribe(manual_ack:) do |delivery, _properties, text|
    sleep ENV['HANDLER_MS'].to_i / 1000.0
    report "processed #{text}"
    channel.ack(delivery.delivery_tag) if manual_ack
  end
end

ENV['ROLE'] == 'publish' ? run_publisher(ENV['CONFIRMS'] == '1') : run_consumer(ENV['AUTO_ACK'] != '1')
sleep
