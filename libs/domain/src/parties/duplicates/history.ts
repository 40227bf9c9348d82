// An enterprise or a person that was entered twice can be joined to its first entry, but only if the second entry has
// no history, such as an order or a payment. This file says which events count as history.
import { correctionEvents } from '../../party-states/entry/corrections';
import { entryEvents } from '../../party-states/entry/events';
import { legalIdentityEvents } from '../../party-states/legal-identity/state';
import * as enterpriseEvents from '../../party-states/enterprise/events';
import { PlotLocated } from '../../party-states/enterprise/events';
import * as contactEvents from '../../party-states/contact/events';
import * as identityEvents from '../identity/events';
import * as lostPhoneEvents from '../../party-states/lost-phone/events';
import * as messageEvents from '../messages/events';
import * as personEvents from '../../party-states/person/events';
import * as signInEvents from '../sign-in/events';
import { collectEvents } from '../../framework/collect';
import * as joinEvents from '../../party-states/duplicates/events';

/** These events only keep the register of people and enterprises up to date. A recorded plot does count as history. */
const registerEvents = collectEvents(
  enterpriseEvents,
  personEvents,
  contactEvents,
  lostPhoneEvents,
  joinEvents,
  entryEvents,
  correctionEvents,
  legalIdentityEvents,
  identityEvents,
  signInEvents,
  messageEvents,
).filter((event) => event !== PlotLocated);

const typesWithoutHistory = new Set<string>([
  ...registerEvents.map(({ type }) => type),
  'EnterpriseInvited',
  'LogInspected',
  'BillingDetailsSet',
  // These two events withdraw dues.
  'BatchReversalProposed',
  'BatchReversed',
]);

/** Whether an event of this type gives a history to the enterprise or the person that it names. */
export const isHistory = (eventType: string): boolean => !typesWithoutHistory.has(eventType);
