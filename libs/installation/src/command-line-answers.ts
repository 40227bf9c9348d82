// What a server answers to `jointly setup`, `sign-in`, `token` and `association erase`. These requests are no part of
// the API.

/** The paths of these requests begin with this. No association can have this path, as its id has no hyphen. */
export const commandLinePath = '/command-line';

export interface ListedOfficer {
  readonly association: string;
  readonly name: string;
  readonly roles: readonly string[];
  /** What names the officer in `jointly sign-in`, such as reop/3fa9c2d1. */
  readonly handle: string;
}

export interface SignInLink {
  readonly association: string;
  /** The link without the server's address. */
  readonly path: string;
  /** The officer's name. Absent if the person was named by the `sub` of their token. */
  readonly officer?: string;
}

/** The answer to each request, by the last part of its path. */
export interface CommandLineAnswers {
  readonly 'setup-link': { readonly path: string };
  /** Withdraws a setup link. The answer is empty. */
  readonly withdraw: object;
  /** Whether the `sub` of a token belongs to a person. */
  readonly subject: { readonly isLinked: boolean };
  /**
   * The association's name, and how many of its uploaded papers and sealed bids are still stored. Once it is erased,
   * the answer has the signed record of that.
   */
  readonly erase: { readonly name: string; readonly papers: number; readonly bids: number; readonly record?: string };
  readonly officers: readonly ListedOfficer[];
  readonly 'sign-in-links': readonly SignInLink[];
}
