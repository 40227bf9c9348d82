import { Set, type Map } from 'immutable';
import type { EnterpriseId, RecordedEvent, PersonId } from '@jointly/kernel';
import type { Consent } from '../parts/evidence';

/** The people who acted for each enterprise in a joint action. They have a personal interest in it. */
export type Delegates = Map<EnterpriseId, Set<PersonId>>;

export const addDelegate = (delegates: Delegates, enterprise: EnterpriseId, person: PersonId): Delegates =>
  delegates.update(enterprise, Set<PersonId>(), (people) => people.add(person));

/** Adds the event's actor to the joint action's `delegates`, if the event says that they acted as a delegate. */
export function withDelegate<Action extends { readonly delegates: Delegates }>(
  action: Action,
  { data, metadata }: RecordedEvent,
): Action {
  const { consent, enterpriseId } = data as { readonly consent?: Consent; readonly enterpriseId?: EnterpriseId };
  if (consent?.how !== 'DELEGATE' || enterpriseId === undefined) return action;
  if (action.delegates.get(enterpriseId)?.has(metadata.actor)) return action;
  return { ...action, delegates: addDelegate(action.delegates, enterpriseId, metadata.actor) };
}

/** Whether the person acted for any enterprise. */
export const isDelegate = ({ delegates }: { readonly delegates: Delegates }, person: PersonId): boolean =>
  delegates.some((people) => people.has(person));
