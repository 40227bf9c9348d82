// What the demonstration prints when it is ready.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mapValues } from 'es-toolkit';
import { days, instant, later, type Instant } from '@jointly/kernel';
import type { Actor } from './actor';
import type { Cast, Member, OilCast } from './founding';
import type { Consortia } from './play/consortium/story';
import type { Sharing } from './play/equipment/asset';
import type { SharedEquipment } from './play/equipment/story';
import type { Mark } from './play/mark';
import type { Story } from './play/story';
import { auditor as auditorPlan } from './story/habits';
import { offices, type Office } from './story/plan';
import { committedUnderway } from './story/purchases';

const queryFile = join(__dirname, '../../../../docs/examples/members-savings-and-reliability.graphql');

/** A server on which the story was played. */
export interface Played {
  readonly url: string;
  /** The server's data directory. */
  readonly directory: string;
  readonly cast: OilCast;
  /** The oil presser whose delegate leads a network. */
  readonly leader: Member;
  /** The auditor of the oil pressers. */
  readonly auditor: Actor;
  readonly consortia: Consortia;
  readonly equipment: SharedEquipment;
  /** The sale of the cocoa families. */
  readonly saleId: string;
  /** The campaign of the garment makers. */
  readonly campaignId: string;
  readonly mark: Mark;
  readonly story: Story;
  readonly operatorToken: string;
  /** Links that open the console, by the person who is signed in with them. */
  readonly links: ReadonlyMap<Actor, string>;
  /** The time of the controlled clock at the end of the story. */
  readonly now: Instant;
}

interface Guest {
  readonly role: string;
  readonly who: string;
  readonly by: Actor;
}

const member = (role: string, { delegate, name, by }: Member): Guest => ({ role, who: `${delegate}, ${name}`, by });

const officer = ({ plan, by }: Cast, role: Office): Guest => ({ role, who: plan.officers[role], by: by[role] });

const auditing = (by: Actor): Guest => ({ role: 'auditor', who: auditorPlan.name, by });

const officers = (cast: Cast): Guest[] => (Object.keys(offices) as Office[]).map((office) => officer(cast, office));

/** The people whose links are printed. The first has a decision to make. */
export const guestsOf = ({
  cast,
  consortia,
  equipment,
  leader,
  auditor,
}: Pick<Played, 'cast' | 'consortia' | 'equipment' | 'leader' | 'auditor'>): readonly Guest[] => [
  member('member who has not committed yet', undecided(cast)),
  ...officers(cast),
  auditing(auditor),
  member('member who committed', cast.members[0]!),
  member('leader of a network', leader),
  member('member who shares a machine', equipment.cuttingTable.cast.members[0]!),
  { ...officer(equipment.cuttingTable.cast, 'treasurer'), role: 'treasurer of members who share a machine' },
  member('member who sells cocoa', equipment.nursery.cast.members[0]!),
  member('chair of a company', consortia.company.cast.members[0]!),
  member('member who orders from a price list', consortia.guarantees.cast.members[0]!),
  { ...officer(consortia.guarantees.cast, 'coordinator'), role: 'coordinator of order rounds' },
  { ...officer(consortia.guarantees.cast, 'treasurer'), role: 'treasurer of order rounds' },
];

/** The text for people: the address, the links, and a query with its answer. */
export async function announcement(played: Played): Promise<string> {
  const { url, directory, cast, consortia, equipment, operatorToken, now, links, mark } = played;
  const query = readFileSync(queryFile, 'utf8');
  const { coordinator } = cast.by;
  const graphiqlUsers = {
    'a coordinator': coordinator,
    'a member that may still commit': undecided(cast).by,
    'a member that shares a machine': equipment.cuttingTable.cast.members[0]!.by,
  };
  return [
    'Open one of these links to see the product as one of its users:',
    ...guestsOf(played).map((guest) => entry(guest, links.get(guest.by)!)),
    `A shoemaker’s licence for a quality mark, as anybody can check it:\n  ${url}/marks/${mark.code}`,
    `GraphQL:   ${url}/graphql`,
    ...Object.entries(graphiqlUsers).map(([who, { token }]) => `GraphiQL as ${who}:\n  ${url}/graphiql#token=${token}`),
    `The server’s clock says ${now}. Its operator can move it at ${url}/demo/clock.`,
    `A bearer token for each role in ${cast.plan.association.name}, with which the person acts in this association:`,
    entry({ role: 'operator', who: 'of the installation' }, operatorToken),
    ...[...officers(cast), auditing(played.auditor), member('member', cast.members[0]!)].map(withToken),
    withToken(member('member that has not committed yet', undecided(cast))),
    ...Object.values(equipment).flatMap(whoShares),
    ...Object.values(consortia).flatMap(whoFounded),
    'Variables for the examples in docs/graphql.md and docs/examples, each of which names the role that it needs:',
    `  ${JSON.stringify(variables(played))}`,
    `A query to paste:\n\n${query.trimEnd()}`,
    `Its answer:\n\n${JSON.stringify(await coordinator.ask(query), null, 2)}`,
    `Its data is in ${directory}: an auditor verifies it with\n  npx jointly audit verify ${directory}`,
    'The server keeps running. Ctrl+C stops it and removes its data.',
  ].join('\n\n');
}

const entry = ({ role, who }: Omit<Guest, 'by'>, linkOrToken: string): string => `  ${role} (${who})\n  ${linkOrToken}`;

const withToken = (guest: Guest): string => entry(guest, guest.by.token);

/** The association with shared equipment, its assets, and the people to sign in as. */
function whoShares({ cast, assets }: Sharing): string[] {
  const shared = Object.entries(assets).map(([title, assetId]) => `${title} (${assetId})`);
  const [one, another] = cast.members;
  return [
    `${cast.plan.association.name} share ${shared.join(' and ')}:`,
    ...[officer(cast, 'coordinator'), member('member', one!), member('another member', another!)].map(withToken),
  ];
}

/** A consortium that members founded, and the people to sign in as. */
const whoFounded = ({ cast, consortiumId }: Consortia['company']): string[] => [
  `${cast.plan.association.name} founded ${consortiumId}:`,
  ...[officer(cast, 'coordinator'), member('chair', cast.members[0]!)].map(withToken),
];

/** The first member who may still commit to the current purchase of seed. All members before it have committed. */
const undecided = ({ members }: OilCast): Member => members[committedUnderway]!;

/** The variables of the queries in docs/examples. */
const variables = ({ cast, consortia, equipment, saleId, campaignId, mark, story, now }: Played) => ({
  consortiumId: consortia.company.consortiumId,
  saleId,
  campaignId,
  markId: mark.markId,
  settledId: story.settled[0],
  underwayId: story.underway,
  enterpriseId: undecided(cast).enterpriseId,
  assetId: Object.values(equipment.cuttingTable.assets)[0],
  bookerId: equipment.cuttingTable.cast.members[0]!.enterpriseId,
  ...mondayMorning(now),
});

/** Two hours in the morning of the Monday after next, in Atuntaqui, where the cutting table is. */
function mondayMorning(now: Instant): { date: string; bookFrom: Instant; bookUntil: Instant } {
  const midnight = instant(now.slice(0, 10));
  const toMonday = (8 - new Date(midnight).getUTCDay()) % 7;
  // 13:00 UTC is 8:00 in Atuntaqui.
  const bookFrom = later(later(midnight, days(toMonday + 7)), 13 * 3_600_000);
  return { date: bookFrom.slice(0, 10), bookFrom, bookUntil: later(bookFrom, 2 * 3_600_000) };
}

/**
 * The output for scripts: one line with `tokens[party][role]`. Parties are named by their ids, and members and assets
 * are listed by association.
 */
export function announcementAsJson(played: Played): string {
  const { url, directory, cast, consortia, equipment, story, operatorToken, links } = played;
  const casts = [cast, ...[...Object.values(equipment), ...Object.values(consortia)].map((other) => other.cast)];
  const tokens = Object.assign({ platform: { operator: operatorToken } }, ...casts.map(tokensOf)) as Tokens;
  tokens[cast.plan.association.id]!['auditor'] = played.auditor.token;
  const members = Object.fromEntries(casts.map((one) => [one.plan.association.id, idsOf(one)]));
  const assets = Object.fromEntries(
    Object.values(equipment).map((sharing) => [sharing.cast.plan.association.id, sharing.assets]),
  );
  const association = cast.plan.association.id;
  const query = readFileSync(queryFile, 'utf8');
  const example = { query, variables: variables(played) };
  const people = guestsOf(played).map(({ role, by }) => [role, links.get(by)]);
  const shown = {
    url,
    dataDirectory: directory,
    association,
    members,
    purchases: story,
    assets,
    tokens,
    links: Object.fromEntries(people) as object,
  };
  return JSON.stringify({ ...shown, ...example });
}

const idsOf = ({ members }: Cast): string[] => members.map(({ enterpriseId }) => enterpriseId);

type Tokens = Record<string, Record<string, string>>;

const tokensOf = ({ plan, by, members }: Cast): Tokens => ({
  [plan.association.id]: mapValues(by, ({ token }) => token),
  ...Object.fromEntries(members.map(({ enterpriseId, by: { token } }) => [enterpriseId, { delegate: token }])),
});
