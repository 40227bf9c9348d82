// The form for a new association.
import type { Refusal } from './refusal';

export interface FirstOfficer {
  readonly name: string;
  readonly email: string | null;
  readonly phone: string | null;
}

/** What the form asks for. Refusals name its fields by their paths, such as `treasurer.email`. */
export interface Founding {
  readonly name: string;
  readonly currency: string;
  readonly timeZone: string;
  readonly locale: string;
  readonly rules: { readonly membersMayStart: boolean; readonly splitsAtOnce: boolean };
  readonly coordinator: FirstOfficer;
  readonly treasurer: FirstOfficer;
}

export interface Founded {
  readonly id: string;
  readonly name: string;
  /** Each `code` signs its officer in. */
  readonly officers: readonly (FirstOfficer & {
    readonly id: string;
    readonly roles: readonly string[];
    readonly code: string;
  })[];
}

export interface SetupVisitor {
  /** The end of the link. */
  readonly secret: string;
  /** A random text that one browser keeps. Only the browser that has sent the form sees the officers' codes. */
  readonly browser: string;
}

export type SetupState =
  /** `refused` says why the form that was sent has not been saved. */
  | { readonly is: 'OPEN'; readonly refused?: readonly Refusal[] }
  | { readonly is: 'DONE'; readonly founded: Founded }
  /** A link for a further association is wrong, was used or withdrawn, or has expired. */
  | { readonly is: 'ENDED' }
  /** A link for the first association is wrong, has expired or was replaced, and no association exists yet. */
  | { readonly is: 'INVALID' }
  /** The link is for the first association, and one exists. */
  | { readonly is: 'TAKEN' };

export interface SetupServer {
  /** Whether the server is known to have no association. */
  isNeeded(): Promise<boolean>;
  /**
   * Returns what the visitor is to see. It changes nothing, so an app's preview of the link does not use the link up.
   */
  stateOf(visitor: SetupVisitor): Promise<SetupState>;
  submit(visitor: SetupVisitor, founding: Founding): Promise<SetupState>;
}
