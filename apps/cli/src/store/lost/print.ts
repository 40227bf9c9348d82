// `jointly store lost` prints the events that a restore has lost.
import { compact } from 'es-toolkit';
import { LogRows, type LostEvents } from '@jointly/event-store';
import { platform, type AssociationId } from '@jointly/kernel';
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
  const advice = named === undefined ? ' To compare the log with other data that was set aside, name that folder.' : '';
  if (lost.length === 0) {
    const others = allLost.map(({ association }) => association).join(', ');
    const ofOthers = others && ` It lacks events of ${others}, so check the id.`;
    return console.error(
      `The log lacks no event${wanted ? ` of ${wanted}` : ''} that ${earlier} has.${ofOthers}${advice}`,
    );
  }
  console.error(`These events are only in ${earlier}. Give each association’s officers their own part.${advice}`);
  // Names are encrypted in the log, so two sets of keys are tried. The restored keys open the names of people whose
  // erasure was lost. The keys that `backup restore` set aside open those of people who joined after the backup.
  const allKeys = compact([keysIfAny(options.dataDir), keysIfAny(earlier)]);
  if (allKeys.length === 0)
    console.error('The keys can’t be opened, so ids stand for names. Check JOINTLY_MASTER_KEY.');
  const openers = allKeys.map(({ store, secrets }) => createSealer(store, secrets));
  const log = new LogRows(logPath);
  try {
    for (const events of lost) printAssociation(log, events, openers);
  } finally {
    log.close();
    for (const { store } of allKeys) store.close();
  }
}

function printAssociation(log: LogRows, { association, from, count }: LostEvents, openers: readonly Opener[]): void {
  const name = association === platform ? 'The installation itself' : association;
  console.log(`${name} has lost ${count === 1 ? '1 event' : `${count} events`}.`);
  for (const line of new LostHistory(log, association as AssociationId, openers).linesFrom(from))
    console.log(`  ${line}`);
}
