// Finds out whether a server keeps papers where the other servers on its log do.
import { randomUUID } from 'node:crypto';
import { orThrow } from '@jointly/kernel';
import type { SharedFiles } from '@jointly/privacy';
import type { Logger } from 'pino';
import { healthy, type NamedHealth } from './health-report';

interface Place {
  /** The folder `bids` of the place that this server uses. */
  readonly files: Pick<SharedFiles, 'has' | 'write'>;
  /** Whether the place is meant for all servers. Only then can it be the first one. */
  readonly isShared: boolean;
  /** Returns the name of a file that all servers on the log know. A proposed name counts if there is none yet. */
  readonly mark: (proposed?: string) => Promise<string | undefined>;
}

const error =
  'This server keeps papers and sealed bids in another place than other servers on this log, so some are missing here. Set JOINTLY_PAPERS_DIR to the same place on all servers, add the files of evidence/ and bids/ from the other place to it, and restart this server.';

/**
 * Logs if papers are in another place, and returns this for the health page. A server starts all the same, also if it
 * can't find this out.
 */
export async function reportOtherPlaceOfPapers({
  log,
  ...place
}: Place & { readonly log: Logger }): Promise<NamedHealth | undefined> {
  try {
    const missing = await ensureAndLookForMark(place);
    if (missing === undefined) return undefined;
    log.warn({ missing: `bids/${missing}` }, error);
    return { name: 'papers-place', ...healthy, error };
  } catch (err) {
    log.warn({ err }, 'it is not known whether other servers on this log keep papers in the same place');
    return undefined;
  }
}

/**
 * The first server writes a file with a random name to its place, and the others look for it.
 * @returns the name of the file if it is missing
 */
async function ensureAndLookForMark({ files, isShared, mark }: Place): Promise<string | undefined> {
  let name = await mark();
  if (name === undefined) {
    if (!isShared) return undefined;
    const proposedName = `place-${randomUUID()}`;
    await files.write(proposedName, Buffer.from('Servers recognise the place of their papers by this file.\n'));
    name = orThrow(await mark(proposedName), 'the name of the file that marks the place of papers');
  }
  return (await files.has(name)) ? undefined : name;
}
