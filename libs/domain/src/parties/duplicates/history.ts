// Which events give an entry a history, so that it can't be joined to another one.
import { correctionEvents } from '../entry/corrections';
import { entryEvents } from '../entry/events';
import { legalIdentityEvents } from '../legal-identity/state';
import * as enterpriseEvents from '../enterprise/events';
import { PlotLocated } from '../enterprise/events';
import * as contactEvents from '../contact/events';
import * as identityEvents from '../identity/events';
import * as lostPhoneEvents from '../lost-phone/events';
import * as messageEvents from '../messages/events';
import * as personEvents from '../person/events';
import * as signInEvents from '../sign-in/events';
import { collectEvents } from '../../framework/collect';
import * as joinEvents from './events';

const aboutTheEntry = collectEvents(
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
  ...aboutTheEntry.map(({ type }) => type),
  'EnterpriseInvited',
  'LogInspected',
  'BillingDetailsSet',
  'BatchReversalProposed',
  'BatchReversed',
]);

/** Being entered, corrected, invited, written to or signed in is no history. Nor is the withdrawal of dues. */
export const isHistory = (eventType: string): boolean => !typesWithoutHistory.has(eventType);
