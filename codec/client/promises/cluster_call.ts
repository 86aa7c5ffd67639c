import type { Route } from "../cluster/mod.ts";
import { type Api, isBytes } from "../../protocol/wire/mod.ts";
import { Outcome, type Passing } from "./outcome.ts";

/** Something that somebody waits for, whatever it will give. */
export interface Wish extends Passing {
  readonly what: string;
  readonly route: Route | undefined;
  readonly sent: "no" | "maybe";
  fail(error: unknown): void;
}

/** Something that somebody waits for, and that a cluster is behind. */
export class ClusterWish<T> extends Outcome<T> implements Wish {
  readonly #what: string;
  /** Which node it is for, if it is for one. */
  readonly route: Route | undefined;
  /** Whether a node can have got it. */
  sent: "no" | "maybe" = "no";

  constructor(what: string, route?: Route) {
    super();
    this.#what = what;
    this.route = route;
  }

  /** What it is, behind "Cannot". */
  get what(): string {
    return this.#what;
  }
}

/** A call that the cluster machine has not finished yet. */
export class ClusterCall<Req = unknown, Res = unknown> extends ClusterWish<Res> {
  readonly api: Api<Req, Res>;
  id: number | undefined;
  isEncoding = false;

  constructor(api: Api<Req, Res>, route: Route) {
    super(`call ${api?.name}`, route);
    this.api = api;
  }

  /** Encodes the request with the application's encoder, which may abort the call. */
  encode(message: Req, version: number): Uint8Array {
    this.isEncoding = true;
    try {
      const body = this.api.encodeRequest(message, version);
      if (this.isSettled) throw new Error("The call was aborted.");
      if (isBytes(body)) return body;
      throw new TypeError(`Cannot ${this.what}: expected encodeRequest to give bytes`);
    } finally {
      this.isEncoding = false;
    }
  }
}
