/** V44: what RabbitMQ 4.4 changes. None of it was read in the released source, or seen on a real broker. */
export const v44 = `
V44-1 A shovel's refused message counts as a failed delivery
  If the destination nacks a message, an "on-confirm" shovel returns it to its source as failed. A quorum queue therefore drops or dead-letters it at the delivery limit, whereas in 4.3 it circles until the destination has room. A classic source keeps retrying. No such change is announced for federation.
  release notes of 4.4.0, pull request 17794; Q4-27, Q4-28 | inferred
V44-2 A node tag spreads quorum members over zones
  The policy key "member-placement-tag", the argument "x-member-placement-tag" or the setting "quorum_queue.member_placement_tag" names a node tag, in that order of precedence. Each member of a new queue goes to a zone with the fewest members so far, and there to the running node with the fewest replicas. Nodes without the tag form one zone. If the declaring node gets no member, the leader is balanced. Existing queues do not move, and without tagged nodes nothing changes.
  rabbit_member_placement_az:select_members/7, rabbit_queue_location:leader_node/6, as they were before the release | inferred
V44-3 A shovel drops a message that is too large for its destination
  From 4.4.1, a shovel gives up a message that exceeds the destination's "max_message_size", even with "on-confirm". Earlier releases restart and try it again for ever. The model assumes that the message is not dead-lettered, and that the shovel goes on at once.
  release notes of 4.4.1, pull request 18279 | inferred
`;
