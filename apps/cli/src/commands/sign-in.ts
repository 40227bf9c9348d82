import { Command } from 'commander';
import { oneLine } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import { dataDirectory, forgetDefaultUrl, serverUrl } from '../options';
import { askServer, reachServer, warnOfLocalLinks, type ReachedServer, type ServerOptions } from '../server';
import { requiredSubject } from './token';

/** `jointly sign-in` lists the officers, and prints a sign-in link for one of them, for example after a lost phone. */
export const signInCommand = (): Command =>
  new Command('sign-in')
    .description('list the officers, or print a link that signs a person in to the console, once and within three days')
    .argument('[subject]', 'an officer as the list names them, or the `sub` of a token, such as almaz', requiredSubject)
    .addOption(serverUrl())
    .hook('preAction', forgetDefaultUrl)
    .addOption(dataDirectory())
    .action(async (subject: string | undefined, options: ServerOptions) => {
      const server = await reachServer(options);
      await (subject === undefined ? listOfficers(server) : printLinks(server, subject));
    });

async function listOfficers(server: ReachedServer): Promise<void> {
  const officers = await askServer(server, 'officers');
  if (officers.length === 0) throw new Failure('No association exists yet. Run `jointly setup` to create one.');
  const rows = officers.map(({ association, name, roles, handle }) => [
    association,
    // A name could contain characters that a terminal obeys.
    printable(name),
    roles.join(', ').toLowerCase().replaceAll('_', ' '),
    `jointly sign-in ${handle}`,
  ]);
  for (const line of inColumns([['Association', 'Name', 'Role', 'For a link, type'], ...rows])) console.log(line);
}

const printable = (name: string): string => oneLine(name).replace(/\p{Cc}/gu, '');

function inColumns(rows: readonly (readonly string[])[]): string[] {
  const measureColumn = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(measureColumn(column)))
      .join('  ')
      .trimEnd(),
  );
}

/** Standard output has only the links. */
async function printLinks(server: ReachedServer, subject: string): Promise<void> {
  const links = await askServer(server, 'sign-in-links', { who: subject });
  if (links.length === 0)
    throw new Failure(`No person in any association here signs in as ${subject}. Check the name.`);
  for (const { association, path, officer } of links) {
    if (links.length > 1) console.error(`${association}:`);
    if (officer) console.error(`This link signs ${printable(officer)} in. It works once, within three days:`);
    console.log(`${server.publicUrl}${path}`);
    if (!officer) continue;
    warnOfLocalLinks(server);
    console.error(afterLink);
  }
}

const afterLink = `The association's history records this, and all its officers are told.
A lost phone is still signed in. After signing in, the officer opens "Your devices" and presses "Sign out" beside it.
If somebody else could get the phone's text messages, the officer also removes its number under "My details".`;
