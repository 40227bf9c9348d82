// Restoring an old backup brings back an association that was erased since. So each erasure has a signed record: one
// line of text that the operator keeps, and with which they can erase that association again. This file has the command
// that prints these records, and the function that reads one back in.
import { existsSync, readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { erasureRecordStart, findFounding, signErasureRecord } from '@jointly/audit';
import { AssociationErased, associationStream } from '@jointly/domain';
import { LogRows } from '@jointly/event-store';
import { readLeafBody, type AssociationId } from '@jointly/kernel';
import { decodeText } from '@jointly/tables';
import { Failure } from '@jointly/terminal';
import { Command } from 'commander';
import { operatorAccess } from '../audit/owner';
import { requireCurrentLog } from '../audit/source';
import { dataDirectory } from '../options';

export const erasureRecordsCommand = (): Command =>
  new Command('erasure-records')
    .description('print the signed record of each erased association, which lets you erase it again after a restore')
    .addOption(dataDirectory())
    .action(printRecords);

async function printRecords({ dataDir }: { readonly dataDir: string }): Promise<void> {
  const log = new LogRows(await requireCurrentLog(dataDir));
  try {
    const erasures = log.trees().flatMap(({ association }) => findErasure(log, association) ?? []);
    if (erasures.length === 0) return console.error(`No association is erased in ${dataDir}.`);
    const access = operatorAccess(dataDir);
    access.close();
    for (const erasure of erasures) console.log(signErasureRecord(erasure, access.signingKey));
  } finally {
    log.close();
  }
}

function findErasure(log: LogRows, association: AssociationId) {
  const events = log.inStream(associationStream(association)).map(({ body }) => readLeafBody(body));
  const erasedAt = events.find(({ type }) => type === AssociationErased.type)?.recordedAt;
  const founded = findFounding(log, association);
  return erasedAt && founded && { ...founded, erasedAt };
}

/** This is enough for hundreds of records or a whole e-mail with one, and still fits into a request to the server. */
const maxBytes = 100_000;

/** @param source the path of a file, `-` for the standard input, or the record itself */
export async function readRecordText(source: string): Promise<string> {
  if (source !== '-' && !existsSync(source)) {
    if (source.includes(erasureRecordStart)) return source;
    throw new Failure(`There is no file ${source} that this user can read. Pass it with --record - < ${source}`);
  }
  const bytes = source === '-' ? await buffer(process.stdin) : readFileSync(source);
  if (bytes.length > maxBytes)
    throw new Failure(`This is too long for an erasure record. Give the line that begins with ${erasureRecordStart}.`);
  return decodeText(bytes);
}
