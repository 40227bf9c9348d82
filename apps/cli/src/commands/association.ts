import { randomUUID } from 'node:crypto';
import { orThrow } from '@jointly/kernel';
import { Command } from 'commander';
import { GraphQLClient } from '@jointly/terminal';
import { eraseCommand } from '../association/erase';
import { erasureRecordsCommand } from '../association/erasure-records';
import { unpackCommand } from '../association/unpack';
import { dataDirectory, forgetDefaultUrl, serverUrl } from '../options';
import { reachServer, warnOfLocalLinks, type ReachedServer, type ServerOptions } from '../server';

/** The options of the command. `subject`, `treasurerSubject` and `operator` are the `sub` in these people's tokens. */
interface Founding extends ServerOptions {
  readonly name: string;
  readonly currency: string;
  readonly timeZone: string;
  readonly language?: string;
  readonly coordinatorPhone?: string;
  readonly coordinatorEmail?: string;
  readonly treasurerPhone?: string;
  readonly treasurerEmail?: string;
  readonly coordinator: string;
  readonly subject: string;
  readonly treasurer: string;
  readonly treasurerSubject: string;
  readonly operator: string;
}

const minuteInSeconds = 60;
const dayInSeconds = 86_400;

/** `jointly association create` founds an association. */
export const associationCommand = (): Command =>
  new Command('association')
    .description('create or erase an association, or open its archive')
    .addCommand(
      new Command('create')
        .description(
          'create an association on the running server; print a sign-in link for each of its first two people, and a token for its coordinator',
        )
        .argument('<id>', 'its id, of lower-case letters and digits, such as reop; it can’t be changed later')
        .requiredOption('--name <name>', 'its name')
        .requiredOption('--currency <code>', 'the currency it keeps its books in, such as ETB')
        .requiredOption('--time-zone <zone>', 'its IANA time zone, such as Africa/Addis_Ababa')
        .requiredOption('--coordinator <name>', 'the name of its first coordinator')
        .requiredOption('--subject <subject>', 'the `sub` of the coordinator’s token')
        .requiredOption('--treasurer <name>', 'the name of its first treasurer; later roles need this second person')
        .requiredOption('--treasurer-subject <subject>', 'the `sub` of the treasurer’s token')
        .option('--language <tag>', 'the language of its messages, such as fr or fr-SN; English without it')
        .option('--coordinator-phone <number>', 'the coordinator’s telephone number, for messages')
        .option('--coordinator-email <address>', 'the coordinator’s e-mail address, for messages')
        .option('--treasurer-phone <number>', 'the treasurer’s telephone number, for messages')
        .option('--treasurer-email <address>', 'the treasurer’s e-mail address, for messages')
        .option(
          '--operator <subject>',
          'the `sub` of the operator’s token',
          process.env['JOINTLY_OPERATOR_SUBJECT'] ?? 'operator',
        )
        .addOption(serverUrl())
        .hook('preAction', forgetDefaultUrl)
        .addOption(dataDirectory())
        .action(create),
    )
    .addCommand(eraseCommand())
    .addCommand(erasureRecordsCommand())
    .addCommand(unpackCommand());

async function create(associationId: string, founding: Founding): Promise<void> {
  const { name, currency, timeZone, coordinator, subject, operator } = founding;
  const treasurer = {
    name: founding.treasurer,
    phone: founding.treasurerPhone,
    email: founding.treasurerEmail,
    login: { subject: founding.treasurerSubject },
  };
  const server = await reachServer(founding);
  const { url, issuer } = server;
  const client = new GraphQLClient(url, await issuer.mint(operator, minuteInSeconds));
  const { coordinatorId } = await client.mutate<{ coordinatorId: string }>(
    'createAssociation',
    {
      associationId,
      idempotencyKey: randomUUID(),
      name,
      currency,
      timeZone,
      locale: founding.language,
      coordinator: {
        name: coordinator,
        phone: founding.coordinatorPhone,
        email: founding.coordinatorEmail,
        login: { subject },
      },
      officers: [{ person: treasurer, role: 'TREASURER' }],
    },
    'coordinatorId',
  );
  // Everything for people goes to standard error. Standard output has only the token, so that a script can read it.
  console.error(
    `${associationId} was created. Its first two people sign in with these links. Each link works once, within three days:`,
  );
  console.error(`${coordinator}: ${await createFirstLink(server, subject, associationId)}`);
  console.error(`${founding.treasurer}: ${await createFirstLink(server, founding.treasurerSubject, associationId)}`);
  warnOfLocalLinks(server);
  warnOfMissingContacts(founding);
  console.error(`For programs: the coordinator’s id is ${coordinatorId}, and this token is valid for one day:`);
  console.log(await issuer.mint(subject, dayInSeconds));
}

async function createFirstLink({ url, publicUrl, issuer }: ReachedServer, subject: string, association: string) {
  const client = new GraphQLClient(url, await issuer.mint(subject, minuteInSeconds), association);
  const { signInSheets } = await client.mutate<{ signInSheets: { codes: [{ half: string }] }[] }>(
    'giveOwnSignInCode',
    { idempotencyKey: randomUUID() },
    'signInSheets { codes { half } }',
  );
  // A code for somebody else is split between two people. Of a person's own code, `half` is the whole code.
  const [{ half }] = orThrow(signInSheets.at(-1), 'the sheet with the sign-in code').codes;
  return `${publicUrl}/enter/${half}`;
}

function warnOfMissingContacts(founding: Founding): void {
  for (const role of ['coordinator', 'treasurer'] as const)
    if (!founding[`${role}Email`] && !founding[`${role}Phone`])
      console.error(
        `${founding[role]} gets no messages until an e-mail address or a phone is entered under "My details".`,
      );
}
