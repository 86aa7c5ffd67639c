import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import type { CommitAuthority, MemberIdentity } from "../../context/transaction_input.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { ConsumerContext } from "../options.ts";
import { isIdentityError } from "./membership.ts";

/**
 * Takes the place of `Membership` in the commits of a consumer that has the `partitions` option,
 * and so does not join its group. As after `assign` in Java, the commits have no member ID and no
 * generation. A coordinator accepts such a commit only while the group has no members, unless the
 * commit is part of a transaction.
 */
export class NonMember implements CommitAuthority {
  readonly #context: ConsumerContext;

  constructor(context: ConsumerContext) {
    this.#context = context;
  }

  async commitAsMember(
    commit: (member: MemberIdentity, timeoutMs: number) => Promise<unknown>,
    deadlineMs: number,
  ): Promise<void> {
    const groupId = this.#context.settings.groupId!;
    const identity = {
      groupId,
      groupInstanceId: null,
      memberId: "",
      generationIdOrMemberEpoch: -1,
    };
    const action = `commit offsets for group ${JSON.stringify(groupId)}`;
    const work = { action, route: { coordinator: "group", key: groupId } } as const;
    try {
      await this.#context.retry(work, (timeoutMs) => commit(identity, timeoutMs), deadlineMs);
    } catch (cause) {
      if (!isIdentityError(cause)) throw cause;
      throw new ClientError("the group has members, and this consumer is not one of them", {
        reason: "ERROR_RESPONSE",
        errorCode: ErrorCode.NON_EMPTY_GROUP,
        advice:
          "A consumer with partitions can commit only to an empty group. Use another groupId, " +
          "or stop the members.",
        cause,
      });
    }
  }
}
