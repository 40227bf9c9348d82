// Sorts events into the few kinds by which people filter a history.
import type { Static } from '@sinclair/typebox';
import { kinds } from '@jointly/domain';
import { enumSchema, kindOfCategory, parseStreamId, type RecordedEvent, type StreamId } from '@jointly/kernel';

export const eventTopicSchema = enumSchema('EventTopic', 'The kind of an event, by the stream that it is in.', {
  BUYING: 'Purchases, order rounds, supply agreements, price lists and members’ suggestions.',
  EQUIPMENT: 'Shared assets.',
  SELLING: 'Joint sales, campaigns and quality marks.',
  CONSORTIA: 'Consortia and their meetings.',
  MONEY: 'Accounts, dues, invoices, financial years, raising money and sharing it out.',
  DISPUTES: 'Disputes about what members were charged or did.',
  PEOPLE: 'Members, people, networks and suppliers.',
  RULES: 'The association’s rules, roles and payment account.',
  PLAN: 'Clusters and their plans.',
  LOOKS: 'What auditors looked at.',
  ACCESS: 'Signing in, and messages that were sent.',
  OTHER: 'All other events.',
});
export type EventTopic = Static<typeof eventTopicSchema>;

/** The parties' streams are listed here. All others have their topic in their `kind.ts`. */
const topicByCategory = new Map<string, EventTopic>([
  ['enterprise', 'PEOPLE'],
  ['person', 'PEOPLE'],
  ['network', 'PEOPLE'],
  ['supplier', 'PEOPLE'],
  ['legalIdentity', 'PEOPLE'],
  ['association', 'RULES'],
  ['cluster', 'PLAN'],
  ['auditPermit', 'LOOKS'],
  ['identity', 'ACCESS'],
  ['signIn', 'ACCESS'],
  ['messages', 'ACCESS'],
  ...kinds.flatMap(({ topic, aggregates }) => aggregates.map(({ category }) => [category, topic] as const)),
]);

/** A recorded action is listed with the joint actions of its kind, which its id names. */
const topicByRecordedKind: Readonly<Record<string, EventTopic>> = {
  purchase: 'BUYING',
  sale: 'SELLING',
  campaign: 'SELLING',
  machine: 'EQUIPMENT',
};

export function topicOf(stream: StreamId): EventTopic {
  const category = stream.slice(0, stream.indexOf('-'));
  if (kindOfCategory(category) === 'recordedAction')
    return topicByRecordedKind[parseStreamId(stream).id.split('_')[1] ?? ''] ?? 'OTHER';
  return topicByCategory.get(category) ?? 'OTHER';
}

/** A link from `jointly sign-in` lets somebody act as an officer, so it is not hidden among the daily sign-ins. */
export const isLinkFromCommandLine = ({ type, data }: RecordedEvent): boolean =>
  type === 'SignInLinkPrinted' && !data['isFirst'];

/** The kind under which a history lists the event. */
export const chooseListedTopic = (event: RecordedEvent): EventTopic =>
  isLinkFromCommandLine(event) ? 'PEOPLE' : topicOf(event.stream);
