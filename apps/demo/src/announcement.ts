// What the demonstration prints when it is ready.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mapValues } from 'es-toolkit';
import { days, instant, later, orThrow, type Instant } from '@jointly/kernel';
import { inParallel } from './actor';
import { requireMember, type Cast } from './founding';
import { listCasts, listGuests, findUndecidedMember, type Played } from './guests';
import { requestOwnSignInCode } from './sign-in';

const queryFile = join(__dirname, '../../../../docs/examples/jobs/03-results.graphql');

const hourMs = 3_600_000;

/** The variables of the queries in docs/examples. */
export const buildExampleVariables = ({
  cast,
  consortia,
  equipment,
  saleId,
  campaignId,
  mark,
  story,
  now,
}: Played) => ({
  consortiumId: consortia.company.consortiumId,
  saleId,
  campaignId,
  markId: mark.markId,
  settledId: story.settled[0],
  underwayId: story.underway,
  enterpriseId: findUndecidedMember(cast).enterpriseId,
  assetId: Object.values(equipment.cuttingTable.assets)[0],
  bookerId: requireMember(equipment.cuttingTable.cast, 0).enterpriseId,
  ...chooseBookingTime(now),
});

/** Two hours in the morning of the Monday after next, in Atuntaqui, where the cutting table is. */
function chooseBookingTime(now: Instant): { date: string; bookFrom: Instant; bookUntil: Instant } {
  const midnight = instant(now.slice(0, 10));
  // `getUTCDay` counts from Sunday, which is 0.
  const daysToMonday = (8 - new Date(midnight).getUTCDay()) % 7;
  const monday = later(midnight, days(daysToMonday + 7));
  // 13:00 UTC is 8:00 in Atuntaqui.
  const bookFrom = later(monday, 13 * hourMs);
  return { date: bookFrom.slice(0, 10), bookFrom, bookUntil: later(bookFrom, 2 * hourMs) };
}

/** Builds the message that lets people in after the first story. */
export const earlyInvitationTo = (page: string): string =>
  `\nYou can try the first story while the others play. Open this page:\n\n  ${page}\n`;

/** Builds the message for people, which has the address of the start page. */
export const invitationTo = (page: string): string =>
  `\nThe demo is ready. Open this page and choose a role:\n\n  ${page}\n\nCtrl+C stops the demo and removes its data.`;

/**
 * Builds the output of `--json`, which is one line for scripts. A script finds a person's token under
 * `tokens[party][role]`, where the party is the id of an association or an enterprise. Members and assets are listed by
 * association.
 */
export async function announcementAsJson(played: Played, startPage: string): Promise<string> {
  const { url, directory, equipment, story, operatorToken } = played;
  const association = played.cast.plan.association.id;
  const tokens: Tokens = { platform: { operator: operatorToken } };
  const members: Record<string, string[]> = {};
  for (const cast of listCasts(played)) {
    Object.assign(tokens, collectTokens(cast));
    members[cast.plan.association.id] = listMemberIds(cast);
  }
  const officerTokens = orThrow(tokens[association], 'the tokens of the oil pressers');
  officerTokens['auditor'] = played.auditor.token;
  const assets = Object.fromEntries(
    Object.values(equipment).map((sharing) => [sharing.cast.plan.association.id, sharing.assets]),
  );
  const example = { query: readFileSync(queryFile, 'utf8'), variables: buildExampleVariables(played) };
  const links = await createSignInLinks(played);
  return JSON.stringify({
    url,
    dataDirectory: directory,
    association,
    members,
    purchases: story,
    assets,
    tokens,
    links,
    ...example,
    startPage,
  });
}

/** Creates a link for each role, which signs its person in once. */
async function createSignInLinks(played: Played): Promise<Record<string, string>> {
  const links = await inParallel(listGuests(played), async ({ role, by }) => {
    const code = await requestOwnSignInCode(by);
    return [role, `${played.url}/enter/${code}`] as const;
  });
  return Object.fromEntries(links);
}

const listMemberIds = ({ members }: Cast): string[] => members.map(({ enterpriseId }) => enterpriseId);

/** Bearer tokens by the id of a party, and then by role. */
type Tokens = Record<string, Record<string, string>>;

function collectTokens({ plan, by: officers, members }: Cast): Tokens {
  const tokens: Tokens = { [plan.association.id]: mapValues(officers, ({ token }) => token) };
  for (const { enterpriseId, by: delegate } of members) tokens[enterpriseId] = { delegate: delegate.token };
  return tokens;
}
