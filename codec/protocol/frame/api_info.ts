/** The key, name and versions of a Kafka API, without its codecs. */
export interface ApiInfo {
  /** The API key in the request header. */
  readonly key: number;
  /** The name of the API, such as `"Metadata"`. */
  readonly name: string;
  /** The lowest version that this library supports. */
  readonly minVersion: number;
  /** The highest version that this library supports. */
  readonly maxVersion: number;
  /** The first flexible version (KIP-482), or `null` if no version is flexible. */
  readonly flexibleFrom: number | null;
  /**
   * The request header versions, if the schema lists them: pairs of the first body version and its
   * header version, in ascending order.
   */
  readonly requestHeaders?: readonly (readonly [from: number, header: number])[];
  /** The response header versions, in the same form as `requestHeaders`. */
  readonly responseHeaders?: readonly (readonly [from: number, header: number])[];
  /**
   * The lowest version that Kafka 4.4 still supports, after KIP-896 and the removal of ZooKeeper.
   * It is `null` if the whole API was removed, and absent if no version was.
   */
  readonly keptFrom?: number | null;
}
