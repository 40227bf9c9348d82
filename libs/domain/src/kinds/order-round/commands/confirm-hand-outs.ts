// A treasurer can't bill what they recorded. Another person can confirm it, and then counts as its recorder.
import { Type, type Static } from '@sinclair/typebox';
import { accept, described, groupBy, named, optional, type PersonId } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { firstRefusalIn } from '../../../framework/first-refusal';
import { enterpriseIdSchema, nonEmptyListSchema, objectSchema } from '../../../framework/schemas';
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

/** The hand-outs and empties that are not billed yet, each with the person who recorded it. */
const listUnbilled = ({ handOuts, empties }: Round) =>
  [handOuts, empties].flatMap((members) =>
    [...(members ?? [])].flatMap(([enterpriseId, lines]) =>
      [...lines].flatMap(([article, { quantity, by }]) =>
        by ? { enterpriseId, article, quantity, isEmpties: members === empties, by } : [],
      ),
    ),
  );

/** The entries of treasurers, while every treasurer has some. Otherwise one of them can bill, and there are none. */
export function entriesToConfirm(round: Round, treasurers: ReadonlySet<PersonId>) {
  const entries = listUnbilled(round).filter(({ by }) => treasurers.has(by));
  return new Set(entries.map(({ by }) => by)).size === treasurers.size ? entries : [];
}

/** The quantities are named, so that nobody confirms what was changed after they looked. */
const areRecordedByOthers: RoundRule<{ readonly entries: readonly Entry[] }> = (round, { actor, data }) =>
  firstRefusalIn(data.entries, ({ enterpriseId, article, quantity, isEmpties }) => {
    const recorded = (isEmpties ? round.empties : round.handOuts)?.get(enterpriseId)?.get(article);
    const by = recorded?.quantity === quantity ? recorded.by : undefined;
    return secondPersonRefusal(actor, by ? { by } : refusal('HAND_OUT_CHANGED'));
  });

const toLines = (entries: readonly Entry[]) => entries.map(({ article, quantity }) => ({ article, quantity }));

export const ConfirmRoundHandOuts = roundCommand({
  type: 'ConfirmRoundHandOuts',
  description:
    'A coordinator or an inspector confirms hand-outs and empties that another person recorded. That person can then bill them, and the one who confirmed them can’t. It takes two people.',
  fields: {
    entries: described(nonEmptyListSchema(entrySchema, mostLinesToConfirm), 'As `handOutsToConfirm` lists them.'),
  },
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [isReceived, isNotBusy, areRecordedByOthers],
  decide: ({ data: { roundId, entries } }) =>
    accept(
      ...[...groupBy(entries, ({ enterpriseId }) => enterpriseId)].map(([enterpriseId, own]) => ({
        type: 'RoundHandOutConfirmed' as const,
        data: {
          roundId,
          enterpriseId,
          lines: toLines(own.filter(({ isEmpties }) => !isEmpties)),
          empties: toLines(own.filter(({ isEmpties }) => isEmpties)),
        },
      })),
    ),
});
