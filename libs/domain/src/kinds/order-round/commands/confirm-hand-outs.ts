// A treasurer can't bill the hand-outs and empties that they recorded. Another person can confirm these entries, and
// then counts as their recorder.
import { Type, type Static } from '@sinclair/typebox';
import { accept, described, groupBy, named, optional, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { enterpriseIdSchema, nonEmptyListSchema, objectSchema } from '../../../framework/schemas';
import type { RoundEvent } from '../events';
import { articleQuantitySchema } from '../events/billing';
import { refusal } from '../refusals';
import type { Round } from '../state';
import { isNotBusy, isReceived, roundCommand, type RoundRule } from './round-command';

export const mostLinesToConfirm = 100;

const entrySchema = named(
  'HandOutEntry',
  'What one member took or returned of one article.',
  objectSchema({
    enterpriseId: described(enterpriseIdSchema, 'The member enterprise, as the register lists it.'),
    ...articleQuantitySchema.properties,
    isEmpties: optional(Type.Boolean(), 'True for empties that it returned.'),
  }),
);
type Entry = Static<typeof entrySchema>;

/** Lists the hand-outs or the empties that are not billed yet. Only those still name the person who recorded them. */
function listUnbilled(entriesByMember: Round['empties'], { isEmpties }: { readonly isEmpties: boolean }) {
  const entries = [];
  for (const [enterpriseId, lines] of entriesByMember ?? [])
    for (const [article, { quantity, by }] of lines)
      if (by) entries.push({ enterpriseId, article, quantity, isEmpties, by });
  return entries;
}

/**
 * Lists the unbilled entries that treasurers recorded. The list is empty if some treasurer recorded no entry, since
 * that treasurer can bill without any confirmation.
 */
export function entriesToConfirm({ handOuts, empties }: Round, treasurers: ReadonlySet<PersonId>) {
  const unbilled = [...listUnbilled(handOuts, { isEmpties: false }), ...listUnbilled(empties, { isEmpties: true })];
  const entries = unbilled.filter(({ by }) => treasurers.has(by));
  const recorders = new Set(entries.map(({ by }) => by));
  const hasEveryTreasurerRecorded = recorders.size === treasurers.size;
  return hasEveryTreasurerRecorded ? entries : [];
}

/**
 * Each entry must have been recorded by another person, and must still have the quantity that the input states. So
 * nobody confirms what was changed after they looked.
 */
const areRecordedByOthers: RoundRule<{ readonly entries: readonly Entry[] }> = (round, { actor, data }) =>
  findFirstRefusal(data.entries, ({ enterpriseId, article, quantity, isEmpties }) => {
    const entriesByMember = isEmpties ? round.empties : round.handOuts;
    const recordedEntry = entriesByMember?.get(enterpriseId)?.get(article);
    // An entry names its recorder (`by`) only until it is billed.
    if (!recordedEntry?.by || recordedEntry.quantity !== quantity) return refusal('HAND_OUT_CHANGED');
    return secondPersonRefusal(actor, { by: recordedEntry.by });
  });

const toLines = (entries: readonly Entry[]) => entries.map(({ article, quantity }) => ({ article, quantity }));

function confirmedEvent(roundId: string, enterpriseId: EnterpriseId, entries: readonly Entry[]): RoundEvent {
  const lines = toLines(entries.filter(({ isEmpties }) => !isEmpties));
  const empties = toLines(entries.filter(({ isEmpties }) => isEmpties));
  return { type: 'RoundHandOutConfirmed', data: { roundId, enterpriseId, lines, empties } };
}

export const ConfirmRoundHandOuts = roundCommand({
  type: 'ConfirmRoundHandOuts',
  description:
    'A coordinator or an inspector confirms hand-outs and empties that another person recorded. That person can then bill them, and the one who confirmed them can’t. It takes two people.',
  fields: {
    entries: described(nonEmptyListSchema(entrySchema, mostLinesToConfirm), 'As `handOutsToConfirm` lists them.'),
  },
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [isReceived, isNotBusy, areRecordedByOthers],
  decide: ({ data: { roundId, entries } }) => {
    const entriesByMember = groupBy(entries, ({ enterpriseId }) => enterpriseId);
    return accept(
      ...[...entriesByMember].map(([member, memberEntries]) => confirmedEvent(roundId, member, memberEntries)),
    );
  },
});
