import { paperEvents } from '../authority/unconfirmed-commands';
import { auditPermitEvents } from '../parties/audit-permit/state';
import { ListChoicesRemembered } from '../lists/remembered';
import { FindingAnswered } from '../parties/finding/notes';
import { clusterEvents } from '../programme/state';
import { legalIdentityEvents } from '../party-states/legal-identity/state';
import { correctionEvents } from '../party-states/entry/corrections';
import { ClusterCorrected, entryEvents, TextEdited, TitleCorrected } from '../party-states/entry/events';
import { platformEvents } from '../party-states/platform/state';
import { PoolProgressTold } from '../parts/progress';
import * as associationEvents from '../party-states/association/events';
import * as leavingEvents from '../party-states/association/leaving';
import * as contactEvents from '../party-states/contact/events';
import * as enterpriseEvents from '../party-states/enterprise/events';
import * as identityEvents from '../parties/identity/events';
import * as lostPhoneEvents from '../party-states/lost-phone/events';
import * as messageEvents from '../parties/messages/events';
import * as networkEvents from '../parties/network/events';
import * as personEvents from '../party-states/person/events';
import * as signInEvents from '../parties/sign-in/events';
import { supplierEvents } from '../party-states/supplier/state';
import { changeEvents } from '../framework/proposed-changes';
import { collectEvents } from '../framework/collect';

/** The events that no kind declares: those of the parties, and those that occur in the streams of several kinds. */
export const partyEvents = collectEvents(
  platformEvents,
  associationEvents,
  leavingEvents,
  clusterEvents,
  enterpriseEvents,
  networkEvents,
  personEvents,
  contactEvents,
  lostPhoneEvents,
  // Names and contacts that were corrected or erased.
  entryEvents,
  correctionEvents,
  identityEvents,
  signInEvents,
  messageEvents,
  legalIdentityEvents,
  supplierEvents,
  // Members' commands that were recorded from signed papers.
  paperEvents,
  changeEvents,
  auditPermitEvents,
  [TitleCorrected, TextEdited, ClusterCorrected, FindingAnswered, ListChoicesRemembered, PoolProgressTold],
);
