import type { Policy, Refusal, StreamState } from '@jointly/kernel';
import { refusal } from './refusals';
import type { MayBeDuplicate } from '../../party-states/duplicates/state';

/**
 * Refuses a duplicate: a second entry of an enterprise or a person, which was joined to the first one. A duplicate is
 * in no list, so it must not become a member, a delegate or an officer, or get sign-in codes.
 */
export const duplicateRefusal = ({ join }: MayBeDuplicate & { readonly status: string }): Refusal | undefined =>
  join?.isConfirmed ? refusal('ENTRY_IS_DUPLICATE') : undefined;

type Lookups = { readonly person: StreamState<MayBeDuplicate & { readonly status: string }> };

export const personIsNoDuplicate: Policy<unknown, unknown, Lookups> = (_command, _state, { person }) =>
  duplicateRefusal(person.state);
