// Reads the installer's files and the manual's pages on servers, so that tests run what operators get or paste.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const serverPage = readFileSync(join(__dirname, '../../docs/operations/server.md'), 'utf8');
export const otherSystemsPage = readFileSync(join(__dirname, '../../docs/operations/other-systems.md'), 'utf8');

export const installersFile = (name: string): string =>
  readFileSync(join(__dirname, '../../scripts/server/files', name), 'utf8');

/** The file that the page "Other systems and proxies" writes to this path. */
export function fileOnPage(path: string): string {
  const [, file] = new RegExp(`^cat > ${path} <<'EOF'\\n([^]+?\\n)EOF$`, 'm').exec(otherSystemsPage) ?? [];
  if (file === undefined) throw new Error(`The page does not write ${path}.`);
  return file;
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
