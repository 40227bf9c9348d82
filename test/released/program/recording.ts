// What a program sent to a release, and what it got. `program.json.br` has this from release 0.5 on.

export interface Recorded {
  readonly name: string;
  /** Whose token is sent. */
  readonly as?: string;
  /** Set if the answer's lists grow with new features, and may change their order. */
  readonly grows?: boolean;
  readonly answer: object;
}

/** A request to another address than that of GraphQL. */
export interface Route extends Recorded {
  readonly path: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** A pattern for those lines of a text that are compared. */
  readonly lines?: string;
  /** The name under which later calls send the access token of the answer. */
  readonly keeps?: string;
}

/** A query, a mutation or a subscription. */
export interface Call extends Recorded {
  readonly as: string;
  readonly association: string;
  readonly query: string;
  readonly variables?: object;
  /** Paths in the answer. Later calls send their values where they have `{made.<name>}`. */
  readonly makes?: Readonly<Record<string, string>>;
  /** Set if the call needs what processes do after the earlier ones. */
  readonly waits?: boolean;
  /** Set if the answer follows from the log alone, and so is the same after a restore. */
  readonly restored?: boolean;
  /** The SHA-256 of the paper that the answer links to. */
  readonly paper?: string;
}

export interface ClockMove {
  readonly clock: string;
}

export interface Recording {
  /** The bearer tokens and program keys that the release gave for its invented data. */
  readonly tokens: Readonly<Record<string, string>>;
  /** The last consistency token that the release gave in each association. */
  readonly seen: Readonly<Record<string, string>>;
  readonly routes: readonly Route[];
  /** These change nothing. */
  readonly questions: readonly Call[];
  /** Goes on with the work that was underway, and asks for its results. */
  readonly work: readonly (Call | ClockMove)[];
  /** Calls to the installation in `backup.tar.gz.age`. */
  readonly afterRestore: readonly Call[];
}

export type Access = Pick<Recording, 'tokens' | 'seen'>;

export type Unanswered<Request extends Recorded> = Omit<Request, 'answer'>;
