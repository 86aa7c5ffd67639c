/**
 * The config resource type of clients in the first revision of KIP-649. Kafka does not have it.
 *
 * @experimental
 */
export const CLIENT_RESOURCE_TYPE = 9;
