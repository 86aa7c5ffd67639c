export const INTERNAL_TOPICS: readonly string[] = [
  "__consumer_offsets",
  "__transaction_state",
  "__share_group_state",
];

/** Returns whether Kafka's coordinators keep their state in a topic. */
export function isInternalTopic(name: string): boolean {
  return INTERNAL_TOPICS.includes(name);
}
