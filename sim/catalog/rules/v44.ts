/** V44: what RabbitMQ 4.4 changes. It was read in the source of 4.3.7 to 4.4.2, and not seen on a real broker. */
export const v44 = `
V44-1 A shovel's refused message counts as a failed delivery
  From 4.3.7, if the destination nacks a message, an "on-confirm" shovel returns it to its source with "basic.reject". A quorum queue therefore drops or dead-letters it at the delivery limit, whereas in 4.3.0 to 4.3.6 it circles until the destination has room. A classic source keeps retrying.
  rabbit_amqp091_shovel:nack/2; Q4-27, Q4-28
V44-2 A node tag spreads quorum members over zones
  The policy key "member-placement-tag", the argument "x-member-placement-tag" or the setting "quorum_queue.member_placement_tag" names a node tag, in that order of precedence. Each member of a new queue goes to a zone with the fewest members so far, and there to the running node with the fewest replicas. Nodes without the tag form one zone. If the declaring node gets no member, the leader is balanced. Existing queues do not move, and without tagged nodes nothing changes.
  rabbit_member_placement_az, rabbit_queue_location:select_placement/2
V44-3 A shovel rejects a message that is too large for its AMQP 1.0 destination
  From 4.3.8 and 4.4.1, a shovel rejects such a message at its source, which dead-letters or drops it. A shovel to an AMQP 0-9-1 destination restarts and tries it again for ever, as in earlier releases.
  rabbit_amqp10_shovel:reject_source_msg/3
V44-4 A connection has at most 256 channels by default
  From 4.4.1, the default of "channel_max" is 256 instead of 2,047. The release notes do not mention it.
  deps/rabbit/Makefile
`;
