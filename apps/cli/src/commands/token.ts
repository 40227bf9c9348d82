import { Command, InvalidArgumentError } from 'commander';
import { findRunningServer } from '@jointly/installation';
import { openLocalIssuer } from '@jointly/privacy';
import { dataDirectory, requireInstallation } from '../options';
import { askServer, reachServer } from '../server';

const dayInSeconds = 86_400;

/** `jointly token <subject>` prints a bearer token, for installations without an identity provider. */
export const tokenCommand = (): Command =>
  new Command('token')
    .description('print a bearer token of this installation; it says who, what they may do is on the log')
    .argument('<subject>', 'whom the token names, as linked to a person in an association', requiredSubject)
    .addOption(dataDirectory())
    .option('--days <count>', 'how long it is good for', wholeDays, 1)
    .action(async (subject: string, options: { dataDir: string; days: number }) => {
      requireInstallation(options.dataDir);
      const issuer = await openLocalIssuer(options.dataDir);
      console.log(await issuer.mint(subject, options.days * dayInSeconds));
      if (await seemsUnlinked(subject, options.dataDir))
        console.error(
          `This token has no rights in an association unless a person has the subject "${subject}". A name is not a subject. To sign an officer in by name, run \`jointly sign-in\`.`,
        );
    });

const patienceInMs = 2_000;

/**
 * Whether the subject seems to belong to no person. The running server is asked. If none answers, a subject is doubted
 * only if it has a blank or a slash, as a full name or an officer's handle does.
 */
async function seemsUnlinked(who: string, dataDir: string): Promise<boolean> {
  const server = (await findRunningServer(dataDir)) && (await reachServer({ dataDir }));
  const answer =
    server && (await askServer(server, 'subject', { who }, AbortSignal.timeout(patienceInMs)).catch(() => undefined));
  return answer ? !answer.isLinked : /[\s/]/.test(who);
}

export function requiredSubject(text: string): string {
  if (text.trim() === '') throw new InvalidArgumentError('Name whom the token is for, such as almaz.');
  return text;
}

function wholeDays(text: string): number {
  if (!/^[1-9]\d{0,3}$/.test(text)) throw new InvalidArgumentError('Give a whole number of days, such as 30.');
  return Number(text);
}
