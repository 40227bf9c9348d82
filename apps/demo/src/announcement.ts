// What the demonstration prints when it is ready.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mapValues } from 'es-toolkit';
import { days, instant, later, type Instant } from '@jointly/kernel';
import { inParallel } from './actor';
import type { Cast } from './founding';
import { castsOf, guestsOf, undecided, type Played } from './guests';
import { signInCodeOf } from './sign-in';

const queryFile = join(__dirname, '../../../../docs/examples/results.graphql');

/** The variables of the queries in docs/examples. */
export const variables = ({ cast, consortia, equipment, saleId, campaignId, mark, story, now }: Played) => ({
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

/** The output for people. */
export const invitationTo = (page: string): string =>
  `\nThe demo is ready. Open this page and choose a role:\n\n  ${page}\n\nCtrl+C stops the demo and removes its data.`;

/**
 * The output for scripts: one line with `tokens[party][role]`. Parties are named by their ids, and members and assets
 * are listed by association.
 */
export async function announcementAsJson(played: Played, startPage: string): Promise<string> {
  const { url, directory, cast, equipment, story, operatorToken } = played;
  const casts = castsOf(played);
  const tokens = Object.assign({ platform: { operator: operatorToken } }, ...casts.map(tokensOf)) as Tokens;
  tokens[cast.plan.association.id]!['auditor'] = played.auditor.token;
  const members = Object.fromEntries(casts.map((one) => [one.plan.association.id, idsOf(one)]));
  const assets = Object.fromEntries(
    Object.values(equipment).map((sharing) => [sharing.cast.plan.association.id, sharing.assets]),
  );
  const association = cast.plan.association.id;
  const query = readFileSync(queryFile, 'utf8');
  const example = { query, variables: variables(played) };
  const people = await inParallel(guestsOf(played), async ({ role, by }) => [
    role,
    `${url}/enter/${await signInCodeOf(by)}`,
  ]);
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
  return JSON.stringify({ ...shown, ...example, startPage });
}

const idsOf = ({ members }: Cast): string[] => members.map(({ enterpriseId }) => enterpriseId);

type Tokens = Record<string, Record<string, string>>;

const tokensOf = ({ plan, by, members }: Cast): Tokens => ({
  [plan.association.id]: mapValues(by, ({ token }) => token),
  ...Object.fromEntries(members.map(({ enterpriseId, by: { token } }) => [enterpriseId, { delegate: token }])),
});
