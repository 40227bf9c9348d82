import { Set, type Map } from 'immutable';
import type { EnterpriseId, RecordedEvent, PersonId } from '@jointly/kernel';
import type { Consent } from '../parts/evidence';

/** The people who acted for each enterprise in a joint action. They have a personal interest in it. */
export type Delegates = Map<EnterpriseId, Set<PersonId>>;

/** Remembers a person who acted for an enterprise as its delegate. */
export function withDelegate<Action extends { readonly delegates: Delegates }>(
  action: Action,
  { data, metadata }: RecordedEvent,
): Action {
  const { consent, enterpriseId } = data as { readonly consent?: Consent; readonly enterpriseId?: EnterpriseId };
  if (consent?.how !== 'DELEGATE' || enterpriseId === undefined) return action;
  const delegates = action.delegates.update(enterpriseId, Set<PersonId>(), (people) => people.add(metadata.actor));
  return { ...action, delegates };
}

/** Whether the person acted for any enterprise. */
export const isDelegate = ({ delegates }: { readonly delegates: Delegates }, person: PersonId): boolean =>
  delegates.some((people) => people.has(person));
