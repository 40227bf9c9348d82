// A server creates a log if it finds none. JOINTLY_PAPERS_DIR holds the "papers", which are uploaded documents such as
// receipts. If it has files, there was a log before, and a new one would hide that it is lost. The new log's
// associations could also get the old ids, and so share or erase the old papers.
import { sharedKinds, storedFiles } from '@jointly/backup';
import { NamedError } from '@jointly/kernel';
import { embeddedLog, type InstallationSettings } from '../settings';

type Places = Pick<InstallationSettings, 'eventStoreUrl' | 'dataDir' | 'papersDir'>;

class PapersOfEarlierLog extends NamedError {
  constructor({ eventStoreUrl, dataDir }: Places, file: string) {
    const isEmbedded = eventStoreUrl === embeddedLog;
    const place = isEmbedded ? dataDir : 'the database that JOINTLY_EVENT_STORE_URL names';
    const remedy = isEmbedded
      ? 'Check JOINTLY_DATA_DIR and JOINTLY_EVENT_STORE_URL, or restore a backup as docs/operations/backup.md says.'
      : 'Check that address, or restore the database. If the log is still in a data directory, run `jointly store migrate --from sqlite:`.';
    super(
      `There is no log in ${place}, but JOINTLY_PAPERS_DIR has files of an earlier log, such as ${file}. No new log was created. ${remedy} To start anew on purpose, use an empty data directory, and an empty folder or bucket for JOINTLY_PAPERS_DIR.`,
    );
  }
}

/** The check is made only before a log is created, so a failed one can't be made up for later. */
export class PapersUnreadable extends NamedError {
  constructor(cause: Error) {
    super(
      `No new log was created, since JOINTLY_PAPERS_DIR may have files of an earlier one and can't be listed. Mend that, and start again. ${cause.message}`,
      { cause },
    );
  }
}

/** Call this if there is no log. It returns an error for the operator if the place of papers was in use. */
export async function findPapersOfEarlierLog(places: Places): Promise<Error | undefined> {
  if (!places.papersDir) return undefined;
  const files = storedFiles(places.papersDir);
  for (const kind of [...sharedKinds, 'first-data'])
    for await (const file of files.names(kind)) return new PapersOfEarlierLog(places, file);
  return undefined;
}
