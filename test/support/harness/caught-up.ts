import { eventually } from './client';
import { requestJson } from './json-request';

export interface Health {
  readonly ready: boolean;
  readonly projections: readonly { readonly lag: number }[];
  readonly processes: readonly { readonly name: string; readonly lag: number; readonly state: string }[];
}

/** Waits until all read models and processes of a server have read its whole log. */
export const caughtUp = ({ url }: { readonly url: string }): Promise<Health> =>
  eventually(
    async () => (await requestJson(`${url}/health/ready`)).body as Health,
    ({ ready, projections, processes }) => ready && [...projections, ...processes].every(({ lag }) => lag === 0),
  );
