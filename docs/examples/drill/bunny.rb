# A consumer that uses Bunny, which reconnects automatically.
require "bunny"

connection = Bunny.new(ENV["AMQP_URL"], log_level: :fatal)
connection.start
channel = connection.create_channel
channel.queue("orders", durable: true).subscribe(manual_ack: true) do |delivery, _properties, _body|
  channel.ack(delivery.delivery_tag)
end

# Bunny does not resubscribe if the broker cancels the consumer or closes the channel.
# If the process exits with a failure code instead, a supervisor restarts it.
sleep # fix: sleep 1 while channel.open? && channel.any_consumers?
abort "the consumer has ended"
