// The metadata of a large cluster whose vendor adds a tagged field to each partition.

export const PARTITION_COUNT = 200_000;

/** Returns the topics of a Metadata response, among which the partitions are divided evenly. */
export function createLargeTopics(topicCount: number) {
  const replicas = [1, 2, 3];
  const unknownTaggedFields = [{ tag: 10_000, data: new Uint8Array(8) }];
  const partitions = Array.from({ length: PARTITION_COUNT / topicCount }, (_, partitionIndex) => ({
    errorCode: 0,
    partitionIndex,
    leaderId: 1,
    replicaNodes: replicas,
    isrNodes: replicas,
    unknownTaggedFields,
  }));
  return Array.from({ length: topicCount }, (_, i) => ({
    errorCode: 0,
    name: `company.department.events-${i}`,
    topicId: `${i}`.padStart(21, "B") + "A",
    partitions,
  }));
}
