// The files in an association's archive.
import { checkpointKey, findName, formatNoteKey, withoutVote } from '@jointly/audit';
import type { Entry } from '@jointly/backup';
import type { Installation } from '@jointly/installation';
import { platform, type AssociationId } from '@jointly/kernel';
import { createSealer } from '@jointly/privacy';
import { streamExport, type ExportContents } from '../log-export/export-lines';
import { NamedPapers } from './papers';

interface Contents {
  readonly association: AssociationId;
  readonly hidesVotes: boolean;
  readonly log: ExportContents;
  readonly lists: readonly { readonly name: string; readonly text: string }[];
}

const readme = `This is the archive of an association that kept its records with Jointly.
It shows every member's names, prices and accounts. Keep it as safe as the books.

log.ndjson          Every event, signed, with the names of people and enterprises. Other personal
                    texts stay encrypted. Members' votes are hidden unless an auditor downloaded it.
log.key             The public key that checks the signatures.
papers/             The photos, PDFs, lists and opened bids that events name, each under its SHA-256.
missing-papers.txt  The papers that events name and that are not here. It exists only if there are any.
lists/              Members, opening balances, debts and past actions, in the formats that Jointly imports.
                    A consortium's shareholders have a list of their own.

To verify it and see its figures on any day, open jointly-verifier.html in a browser. Give it the
archive as you downloaded it, and the passphrase. See docs/guides/auditor.md.

The command line verifies it too, without a server. In a clone of Jointly's repository, run "npm ci",
and then this command. Replace FOLDER with the path of the folder that has this file.

  node dist/apps/cli/src/main.js audit verify FOLDER/log.ndjson --key FOLDER/log.key --evidence FOLDER/papers

Add --checkpoint with a checkpoint that you kept earlier, such as the one on a signed statement.
Only that shows that the host did not write the log again. See docs/auditing.md.

To go on elsewhere, create the association on the new installation, and import the lists there,
beginning with the members. docs/operations/leaving.md has the steps, and says what a move loses.
`;

function toFile(name: string, content: string | Buffer): Entry {
  const bytes = Buffer.from(content);
  return { name, size: bytes.length, content: [bytes] };
}

/** Yields one file after another, so that at most one paper is in memory. */
export async function* generateFiles(contents: Contents, { models, keys }: Installation): AsyncGenerator<Entry> {
  yield toFile('README.txt', readme);
  yield toFile('log.key', `${formatNoteKey(checkpointKey(models.log.identity.logId, models.signingKey))}\n`);
  for (const { name, text } of contents.lists) yield toFile(`lists/${name}`, text);
  const opener = createSealer(keys.store, keys.secrets);
  const papers = new NamedPapers(keys);
  const streamLog = () =>
    streamExport(contents.log, models, {
      // `collectFrom` returns the entry unchanged, and notes its papers for `papers.read` below.
      show: (entry) => papers.collectFrom(contents.hidesVotes ? withoutVote(entry) : entry),
      // The operators' names belong to the host.
      nameIn: ({ event, place }) => (place.association === platform ? undefined : findName(event, opener)),
    });
  // A file's size precedes it in the archive, so the log is read twice.
  let size = 0;
  for await (const chunk of streamLog()) size += chunk.length;
  yield { name: 'log.ndjson', size, content: streamLog() };
  for await (const [name, content] of papers.read(contents.association, models.papers)) yield toFile(name, content);
}
