// `jointly store lost` prints the events that a restore has lost.
import { LogRows, type LostEvents } from '@jointly/event-store';
import type { AssociationId } from '@jointly/kernel';
import { createSealer, type Opener } from '@jointly/privacy';
import type { LogOptions } from '../../options';
import { keysIfAny } from '../backup';
import { findLoss } from './find';
import { LostHistory } from './in-words';

interface Options extends LogOptions {
  readonly association?: string;
}

export async function printLostEvents(named: string | undefined, options: Options): Promise<void> {
  const { earlier, log: logPath, lost: allLost } = await findLoss(named, options);
  const wanted = options.association;
  const lost = allLost.filter(({ association }) => wanted === undefined || association === wanted);
  if (lost.length === 0) {
    const advice = named === undefined ? ' To compare it with other data that was set aside, name that folder.' : '';
    return console.error(`The log lacks no event${wanted ? ` of ${wanted}` : ''} that ${earlier} has.${advice}`);
  }
  console.error(`These events are only in ${earlier}. Give each association’s officers their own part.`);
  // A folder that `backup restore` set aside has the keys of its time, also those of people who joined after the backup.
  const keys = keysIfAny(earlier) ?? keysIfAny(options.dataDir);
  if (!keys) console.error('The keys can’t be opened, so ids stand for names. Check JOINTLY_MASTER_KEY.');
  const log = new LogRows(logPath);
  try {
    for (const events of lost) printAssociation(log, events, keys && createSealer(keys.store, keys.secrets));
  } finally {
    log.close();
    keys?.store.close();
  }
}

function printAssociation(log: LogRows, { association, from, count }: LostEvents, opener: Opener | undefined): void {
  console.log(`${association} has lost ${count === 1 ? '1 event' : `${count} events`}.`);
  for (const line of new LostHistory(log, association as AssociationId, opener).linesFrom(from))
    console.log(`  ${line}`);
}
