// Which events give an entry a history, so that it can't be joined to another one.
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
  'BatchReversalProposed',
  'BatchReversed',
]);

/** Being entered, corrected, invited, written to or signed in is no history. Nor is the withdrawal of dues. */
export const isHistory = (eventType: string): boolean => !typesWithoutHistory.has(eventType);
