/** What has been committed for one partition, and what the application has asked to commit. */
export class CommitState {
  #committed: bigint | undefined;
  #floor = -1n;
  #target = -1n;

  /** The group's offset, as far as the consumer knows. */
  get committed(): bigint | undefined {
    return this.#committed;
  }

  /** The offsets up to here need no commit, because that would go back. A seek resets it. */
  get floor(): bigint {
    return this.#floor;
  }

  /** The offset after the highest record that the application has passed to `commit`. */
  get target(): bigint {
    return this.#target;
  }

  raiseTarget(offset: bigint): void {
    if (offset > this.#target) this.#target = offset;
  }

  /** @param isCurrent Whether the partition has not moved back since the offset was chosen. */
  handleCommit(offset: bigint, isCurrent: boolean): void {
    this.#committed = offset;
    if (isCurrent && offset > this.#floor) this.#floor = offset;
  }

  /** Handles that the records from `offset` on will be delivered again. */
  handleRewind(offset: bigint): void {
    if (offset < this.#target) this.#target = offset;
    if (offset < this.#floor) this.#floor = -1n;
  }

  /** Handles a move to anywhere, which the next commit has to show even if it goes back. */
  handleMove(): void {
    this.#floor = -1n;
  }

  handleNewTopic(): void {
    this.#committed = undefined;
  }
}
