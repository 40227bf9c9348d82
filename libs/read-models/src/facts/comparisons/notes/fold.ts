// Stores the "notes" from which the auditor's review compares members' bills and prices. Most notes say what one member
// got and was billed, and are stored under the joint action's id. Notes on dues, on enterprises' classes and on who
// holds office are stored under the fixed names in `subjects`. "Backing" notes have the evidence for savings.
// The casts are safe, since each function gets the states of its own category.
import { uniq } from 'es-toolkit';
import { associationBook, bookkeepingRoles } from '@jointly/domain';
import type { ActiveAssociation, Asset, Consortium, Purchase, Round } from '@jointly/domain';
import {
  groupBy,
  kindOfCategory,
  parseStreamId,
  type ActionKind,
  type EnterpriseId,
  type Instant,
  type ResultFact,
} from '@jointly/kernel';
import { rows, type Recorded, type StreamStates, type Writers } from '@jointly/projections';
import { noteBasket, notePurchaseShare } from './goods';
import { subjects, type Note, type Offices, type Supply } from './note';
import { noteDues, noteProceeds, noteRecordPart } from './shares';
import { noteUses } from './uses';
import { noteBacking, toBackingSubject } from '../../backing/notes';
import { noteUnproven } from '../../backing/unproven';

export const noteTables = {
  /**
   * `body` lists notes of one event as JSON. `at` is when the members got the things, and `asOf` when it was recorded.
   */
  supplyNotes: rows<{ actionId: string; at: Instant | null; asOf: Instant; body: string }>({
    columns: ['actionId', 'at', 'asOf', 'body'],
    indexes: [['association', 'actionId', 'at']],
  }),
};

/** This limits how long a reader needs for one page of rows. */
const mostNotesInRow = 20;

type NoteMember = (state: never, member: EnterpriseId) => Note<Supply>[];

const memberNotes: Readonly<Record<ActionKind, NoteMember | undefined>> = {
  orderRound: noteBasket,
  bulkPurchase: notePurchaseShare,
  jointSale: noteProceeds,
  recordedAction: noteRecordPart,
  sharedAsset: undefined,
  consortium: undefined,
  campaign: undefined,
};

interface Folded extends StreamStates {
  readonly resultFacts: readonly ResultFact[];
  readonly asOf: Instant;
}

type AnyNote = Note<Pick<Supply, 'at' | 'enterprise'>>;

/** Notes that follow each other share a row if they state the same time. */
function groupIntoRows(notes: readonly AnyNote[]) {
  const groups: { at: Instant | null; notes: AnyNote[] }[] = [];
  for (const note of notes) {
    const last = groups.at(-1);
    if (last && last.at === note.at && last.notes.length < mostNotesInRow) last.notes.push(note);
    else groups.push({ at: note.at ?? null, notes: [note] });
  }
  return groups;
}

export function storeNotes(event: Recorded, folded: Folded, { supplyNotes }: Writers<typeof noteTables>): void {
  const { category, id } = parseStreamId(event.stream);
  const { after, asOf } = folded;
  function store(actionId: string, notes: readonly AnyNote[]) {
    for (const row of groupIntoRows(notes))
      supplyNotes.append({ actionId, at: row.at, asOf, body: JSON.stringify(row.notes) });
  }
  const kind = kindOfCategory(category);
  const noteMember = kind && memberNotes[kind];
  if (noteMember) {
    const notes = listChangedMembers(event, folded).flatMap((member) => noteMember(after as never, member));
    store(id, notes);
  }
  if (kind === 'sharedAsset') store(id, noteUses(event as never, after as Asset));
  if (category === 'batch') store(subjects.dues, noteDues(event as never, after as never));
  // A campaign's result facts already say which members had a stand. This note only lets a query find the campaign.
  if (event.type === 'CampaignEnded') store(id, [{ id, at: event.occurredAt }]);
  if (event.type === 'EnterpriseReclassified') store(subjects.classes, [{ id: event.eventId, enterprise: id }]);
  for (const [actionId, facts] of groupBy(folded.resultFacts, ({ action }) => action.id)) {
    const notes = facts.flatMap((fact) => noteBacking(fact, folded.before, after, asOf));
    store(toBackingSubject(actionId), notes);
  }
  if (category === 'account')
    for (const { actionId, note } of noteUnproven(event as never, folded.before as never, after as never))
      store(toBackingSubject(actionId), [note]);
  const offices = findChangedOffices(category, id, folded);
  if (offices) store(subjects.offices, [{ id: event.eventId, ...offices }]);
}

/** Result facts name the members whose goods or bills changed. Arrivals and a round's invoice concern all members. */
function listChangedMembers({ type }: Recorded, { before, after, resultFacts }: Folded): EnterpriseId[] {
  if (type === 'RoundInvoiceRecorded') return [...(after as Round).baskets.keys()];
  const { confirmation, deliveries, accepted } = after as Partial<Purchase>;
  const isArriving = confirmation && !accepted && deliveries !== (before as Purchase).deliveries;
  if (isArriving) return [...confirmation.shares.keys()];
  return uniq(resultFacts.flatMap(({ fact, enterprise }) => (enterprise && fact !== 'prepaid' ? [enterprise] : [])));
}

function findChangedOffices(category: string, id: string, states: StreamStates): Offices | undefined {
  const toHolders = (personIds: Iterable<string>) => [...personIds].map((personId) => ({ personId }));
  if (category === 'association') {
    const { before, after } = states as StreamStates<ActiveAssociation>;
    if (before.grants === after.grants) return undefined;
    const grants = after.grants.filter(({ role, awaits }) => bookkeepingRoles.includes(role) && !awaits);
    return { scope: associationBook, holders: grants.map(({ personId, end }) => ({ personId, end })) };
  }
  const kind = kindOfCategory(category);
  if (kind === 'consortium') {
    const { before, after } = states as StreamStates<Consortium>;
    return before.officers === after.officers ? undefined : { scope: id, holders: toHolders(after.officers.keys()) };
  }
  if (kind !== 'sharedAsset') return undefined;
  const { before, after } = states as StreamStates<Asset>;
  return before.custodians === after.custodians ? undefined : { scope: id, holders: toHolders(after.custodians) };
}
