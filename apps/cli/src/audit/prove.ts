import { existsSync, writeFileSync } from 'node:fs';
import { EventProver, GrowthProver, readCheckpoint } from '@jointly/audit';
import type { AssociationId } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import type { Source } from './source';
import { forEachAuditInput, withSource } from './source-of';
import { readTextOrFile, readArgument } from './read-argument';

interface ProofRequest {
  readonly association: AssociationId;
  readonly prover: EventProver | GrowthProver;
  /** What the proof shows, in words that follow "proves". */
  readonly says: string;
}

/**
 * Writes a proof that an event is in the log, or that the log still begins with the events of a checkpoint. Anybody can
 * check it. `wanted` names the event, or is the path of the file with the checkpoint.
 */
export const prove = (path: string, wanted: string, { to }: { to: string }) =>
  withSource(path, async (source) => {
    const { association, prover, says } = existsSync(wanted)
      ? await growthRequest(source, wanted)
      : await eventRequest(source, wanted);
    await forEachAuditInput(source, 'Proving', (input) => {
      if (input.is === 'event' && input.entry.place.association === association) prover.add(input.entry);
    });
    writeFileSync(to, prover.proof());
    console.log(`${to} proves ${says}. Anybody who has the log’s public key can check it.`);
  });

/** Prepares the proof that the log has only grown since the checkpoint in the file at `path`. */
async function growthRequest(source: Source, path: string): Promise<ProofRequest> {
  const { association, size } = readArgument(() => readCheckpoint(readTextOrFile(path)));
  // Only the checkpoints are needed here, so the search is for an empty name, which no event has.
  const { notes } = await findCheckpointsAndEvent(source, '');
  const note = requiredNote(notes, association);
  if (readCheckpoint(note).size < size)
    throw new Failure(`There are fewer events here than the ${size} of the checkpoint. Take a newer export.`);
  const says = `that the log of ${association} still begins with the ${size} events of ${path}`;
  return { association, prover: new GrowthProver(size, note), says };
}

/** Prepares the proof that the event `wanted` is in the log. */
async function eventRequest(source: Source, wanted: string): Promise<ProofRequest> {
  const { notes, found } = await findCheckpointsAndEvent(source, wanted);
  if (!found)
    throw new Failure(
      `There is no event ${wanted} here. Name it by its id, or by its association and number: reop/615.`,
    );
  const { association, sequence, isShown } = found;
  if (!isShown) throw new Failure(`Event ${wanted} is hidden here. Take an export that shows it.`);
  const prover = new EventProver(sequence, requiredNote(notes, association));
  return { association, prover, says: `event ${sequence} of ${association}` };
}

/** Finds the last checkpoint of each association, and the place of the requested event. */
async function findCheckpointsAndEvent(source: Source, wanted: string) {
  /** A note is the signed text of a checkpoint. */
  const notes = new Map<AssociationId, string>();
  let found: { readonly association: AssociationId; readonly sequence: number; readonly isShown: boolean } | undefined;
  await forEachAuditInput(source, 'Searching', (input) => {
    if (input.is === 'checkpoint' && input.note) notes.set(input.checkpoint.association, input.note);
    if (input.is !== 'event') return;
    const { event, place, sequence } = input.entry;
    if (wanted === event?.eventId || wanted === `${place.association}/${sequence}`)
      found = { association: place.association, sequence, isShown: event !== undefined };
  });
  return { notes, found };
}

function requiredNote(notes: ReadonlyMap<AssociationId, string>, association: AssociationId): string {
  const note = notes.get(association);
  if (!note)
    throw new Failure(`There is no checkpoint of ${association} here, which the proof needs. Take a new export.`);
  return note;
}
