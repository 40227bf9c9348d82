// Reads the files of the page "Put it on a server", so that tests run what a reader pastes.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const serverPage = readFileSync(join(__dirname, '../../docs/operations/server.md'), 'utf8');

/** The file that the page writes to this path for a reader with this domain. */
export function fileOnPage(path: string, domain = 'jointly.example.org'): string {
  const [, hereDocument] = new RegExp(`^cat > ${path} (<<[^]+?\\nEOF)$`, 'm').exec(serverPage) ?? [];
  if (hereDocument === undefined) throw new Error(`The page does not write ${path}.`);
  const env = { PATH: process.env.PATH, DOMAIN: domain };
  // Bash reads the user's own start files if its input is a socket.
  return execFileSync('bash', ['--norc', '-c', `cat ${hereDocument}`], { env, encoding: 'utf8' });
}

/** Replaces each text. @throws if one is missing, since the file would then point outside the test */
export function replaced(file: string, replacements: Readonly<Record<string, string>>): string {
  return Object.entries(replacements).reduce((text, [old, replacement]) => {
    if (!text.includes(old)) throw new Error(`"${old}" is not in:\n${text}`);
    return text.replaceAll(old, () => replacement);
  }, file);
}

/** The words of the manual's command that prepares an upgrade with this program. */
export function findPreparation(program: 'node_modules' | 'docker compose'): string[] {
  const page = readFileSync(join(__dirname, '../../docs/operations/monitoring.md'), 'utf8');
  const command = page.split('`').find((text) => text.startsWith(program) && text.includes('projections prepare'));
  if (!command) throw new Error(`The manual prepares no upgrade with ${program}.`);
  return command.split(' ');
}
