// Finds out whether this server keeps papers, such as photos and sealed bids, in the same folder or bucket as the other
// servers on its log. The first server writes a marker file with a random name there, and stores the name beside the
// log. A server that does not find the marker file uses another place.
import { randomUUID } from 'node:crypto';
import { orThrow } from '@jointly/kernel';
import type { SharedFiles } from '@jointly/privacy';
import type { Logger } from 'pino';
import { healthy, type NamedHealth } from './health-report';

interface Place {
  /** The folder `bids` of the place that this server uses. */
  readonly files: Pick<SharedFiles, 'has' | 'write'>;
  /** Whether the place is meant for all servers. Only such a place gets the marker file. */
  readonly isShared: boolean;
  /** Returns the stored name of the marker file. If no name is stored yet, a proposed name is stored first. */
  readonly mark: (proposed?: string) => Promise<string | undefined>;
}

const otherPlaceMessage =
  'This server keeps papers and sealed bids in another place than other servers on this log, so some are missing here. Set JOINTLY_PAPERS_DIR to the same place on all servers, add the files of evidence/ and bids/ from the other place to it, and restart this server.';

/**
 * Logs a warning if this server keeps papers in another place, and returns that warning for the health page. It never
 * throws, so the server starts even if the check fails.
 */
export async function reportOtherPlaceOfPapers({
  log,
  ...place
}: Place & { readonly log: Logger }): Promise<NamedHealth | undefined> {
  try {
    const missingFileName = await ensureAndLookForMark(place);
    if (missingFileName === undefined) return undefined;
    log.warn({ missing: `bids/${missingFileName}` }, otherPlaceMessage);
    return { name: 'papers-place', ...healthy, error: otherPlaceMessage };
  } catch (err) {
    log.warn({ err }, 'it is not known whether other servers on this log keep papers in the same place');
    return undefined;
  }
}

/**
 * Looks for the marker file in this server's place. If no server has written one yet, this server writes it.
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
