// Starts a server on a play, and lets the real hledger compute its annual statements from the downloaded journals.
import { rmSync } from 'node:fs';
import { testAssociation } from '@jointly/domain/testing';
import { daysAfter, type Instant } from '@jointly/kernel';
import { balancesIn, hledger } from '../../../../console/money/hledger';
import { readStatement } from '../../../../console/money/year-books';
import { caughtUp } from '../../../../support/harness/caught-up';
import { Client } from '../../../../support/harness/client';
import { signedIn } from '../../../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../../../support/harness/spawned-server';
import { reader, writeDataDirectory } from '../../data-directory';
import type { Play } from '../../play';
import { requireSame, requireThat } from '../law';

/** Such as "-40.00 ETB", by the names that the accounts have in the API. */
type Balances = Record<string, string>;

/** @returns hledger's balances of 2026 and 2027 */
export async function requireHledgerAgrees(play: Play): Promise<Balances[]> {
  const directory = freshDirectory();
  let server: SpawnedServer | undefined;
  try {
    await writeDataDirectory(play.fork(), directory);
    server = await SpawnedServer.here(directory);
    await caughtUp(server);
    return await compareYears(server, play);
  } finally {
    await server?.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

async function compareYears(server: SpawnedServer, play: Play): Promise<Balances[]> {
  const client = await Client.of(server, reader, testAssociation);
  const open = await signedIn(server, client);
  async function compareYear(year: number, endsAt: Instant): Promise<Balances> {
    const period = `from=${year}-01-01&until=${year}-12-31`;
    const answer = await open(`/${testAssociation}/money/journal?${period}&download=hledger`);
    requireThat(answer.ok, `The journal of ${year} has the status ${answer.status}.`);
    const journal = await answer.text();
    const { accounts } = await readStatement(client, endsAt, null);
    const balances = balancesIn(journal);
    requireSame(`hledger’s balances of ${year}, against the statement`, balances, accounts, play);
    requireSame(`The entries outside ${year}`, [hledger(journal, 'print', `not:date:${year}`)], [''], play);
    return balances;
  }
  const { yearEndsAt } = play.world;
  return [await compareYear(2026, yearEndsAt), await compareYear(2027, daysAfter(yearEndsAt, 365))];
}
