import { eventually } from './client';

export interface Health {
  readonly ready: boolean;
  readonly projections: readonly { readonly lag: number }[];
  readonly processes: readonly { readonly name: string; readonly lag: number; readonly state: string }[];
}

/** Waits until all read models and processes of a server have read its whole log. */
export const caughtUp = ({ url }: { readonly url: string }): Promise<Health> =>
  eventually(
    async () => (await (await fetch(`${url}/health/ready`)).json()) as Health,
    ({ ready, projections, processes }) => ready && [...projections, ...processes].every(({ lag }) => lag === 0),
  );
