// Decrypts the records of one direction, and finds its position again after missing records.
//
// A record is protected by a key and a sequence number, and contains neither. The decryptor does not
// follow the messages that change the key (Finished and KeyUpdate), because a capture may lack them.
// Instead it tries the next key whenever the current one fails, and it tries a range of sequence
// numbers after records that it did not decrypt. The authentication tag shows which guess is right.

import type { RecordContent } from "./record.ts";
import { MIN_ENCRYPTED_RECORD_BYTES, type TrafficKey } from "./traffic_key.ts";

/**
 * Returns the key of an epoch, if it is known. In TLS 1.3, epoch 0 is the handshake, epoch 1 is the
 * application data, and each KeyUpdate starts another. TLS 1.2 has only epoch 0.
 */
export type KeySource = (epoch: number, previous?: TrafficKey) => TrafficKey | undefined;

/** How many of the skipped records may have used another key, such as the handshake's. */
const MAX_FOREIGN_RECORDS = 16;
// Each record adds a few guesses to a budget, which bounds the time spent on a wrong key or a
// forged gap.
const GUESSES_PER_RECORD = 4;
const MAX_SAVED_GUESSES = 512;

interface DecryptedRecord extends RecordContent {
  /** Whether records that may have contained application data were skipped before this one. */
  readonly followsLoss: boolean;
}

export class Decryptor {
  readonly #findKey: KeySource;
  #epoch = 0;
  #key: TrafficKey | undefined;
  #nextKey: TrafficKey | undefined;
  /** The sequence number after that of the last decrypted record. */
  #sequence = 0;
  /** The number of records since then that were seen but not decrypted. */
  #skipped = 0;
  /** The maximum number of records since then that were not even seen. */
  #maxUnseen = 0;
  /** Where the search continues with the next record, if it ran out of guesses. */
  #nextGuess = 0;
  #guessesLeft = MAX_SAVED_GUESSES;
  readonly #isTls13: boolean;

  constructor(findKey: KeySource, isTls13: boolean) {
    this.#findKey = findKey;
    this.#isTls13 = isTls13;
  }

  /** Whether the key for application data was known when the last record was tried. */
  get hasApplicationKey(): boolean {
    return (this.#isTls13 && this.#epoch === 0 ? this.#nextKey : this.#key) !== undefined;
  }

  /** Notes a record that is incomplete. */
  skipRecord(): void {
    this.#skipped++;
  }

  /** Notes bytes that contained an unknown number of records. */
  skipBytes(length: number): void {
    this.#maxUnseen += Math.ceil(length / MIN_ENCRYPTED_RECORD_BYTES);
  }

  /** Decrypts the next record, or skips it and returns `undefined`. */
  decrypt(record: Uint8Array): DecryptedRecord | undefined {
    this.#key ??= this.#findKey(this.#epoch);
    this.#guessesLeft = Math.min(this.#guessesLeft + GUESSES_PER_RECORD, MAX_SAVED_GUESSES);
    const minDistance = Math.max(0, this.#skipped - MAX_FOREIGN_RECORDS);
    const range = this.#skipped + this.#maxUnseen - minDistance + 1;
    for (let count = Math.min(range, this.#guessesLeft); count > 0; count--) {
      const distance = minDistance + this.#nextGuess % range;
      const content = this.#tryDistance(record, distance);
      if (content) {
        this.#skipped = this.#maxUnseen = this.#nextGuess = 0;
        return content;
      }
      if (!this.#key && !this.#nextKey) break;
      this.#guessesLeft--;
      this.#nextGuess = (this.#nextGuess + 1) % range;
    }
    this.#skipped++;
    return undefined;
  }

  /**
   * Tries the current key, assuming that `distance` records were skipped since the last decrypted
   * one. Then tries the next key, assuming that `distance` records of its epoch were skipped.
   */
  #tryDistance(record: Uint8Array, distance: number): DecryptedRecord | undefined {
    const sequence = this.#sequence + distance;
    let content = this.#key?.decrypt(record, sequence);
    if (content) {
      // The first record of TLS 1.2 is the Finished message.
      const isHandshake = this.#epoch === 0 && (this.#isTls13 || sequence <= 1);
      this.#sequence = sequence + 1;
      return {
        type: content.type,
        bytes: content.bytes,
        followsLoss: distance > 0 && !isHandshake,
      };
    }
    this.#nextKey ??= this.#findKey(this.#epoch + 1, this.#key);
    content = this.#nextKey?.decrypt(record, distance);
    if (!content) return undefined;
    const followsLoss = distance > 0 || this.#epoch > 0 && this.#skipped + this.#maxUnseen > 0;
    this.#epoch++;
    this.#key = this.#nextKey;
    this.#nextKey = undefined;
    this.#sequence = distance + 1;
    return { ...content, followsLoss };
  }
}
