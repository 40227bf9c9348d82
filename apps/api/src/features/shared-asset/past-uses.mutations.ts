// Enters a page of an asset's logbook at once. Each row is sent as `RecordPastUse`, and follows its rules.
import { omit, pick } from 'es-toolkit';
import {
  assetRefusal,
  findConfirmedUse,
  newBookingId,
  areTooFewLeft,
  nonEmptyListSchema,
  objectSchema,
  overlap,
  RecordPastUse,
} from '@jointly/domain';
import type { Asset, EnteredUse } from '@jointly/domain';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import { described, named, type JsonObject } from '@jointly/kernel';
import { assetShape } from '@jointly/read-models';
import { allOrNothing, CommandRefused, type CreatedId, type MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { sendUnlessCounted } from '../recorded-action/repeats/refusing';

/** An entry that only confirms a booked use answers with the id of that use. */
export const idOfEnteredUse: CreatedId = (command, _stream, { data, state }) =>
  findConfirmedUse(state as Asset, data as EnteredUse)?.bookingId ?? newBookingId(command);

const maxUses = 50;

const { properties } = RecordPastUse.input;
const useSchema = named('PastUse', 'A row of a logbook.', objectSchema(omit(properties, ['assetId', 'corrects'])));

/** Points a refusal at its row. One that is about no field of a row stands beside the row's start. */
function inRow(error: unknown, index: number): unknown {
  const [inputRefusal] = error instanceof MalformedCommand ? error.refusals : [];
  const refusal = error instanceof CommandRefused ? error.outcome.refusal : inputRefusal;
  if (!refusal || refusal.field === 'assetId') return error;
  const field = refusal.field && refusal.field in useSchema.properties ? refusal.field : 'startsAt';
  return new MalformedCommand([{ ...refusal, field: `uses.${index}.${field}` }]);
}

type Row = JsonObject & EnteredUse;

const toDemand = ({ startsAt: start, endsAt: end, pieces = 1 }: Row) => ({ start, end, pieces });

/** A row that waits for approval is not in the calendar yet, so the command does not see it. */
function clashesWithEarlier(asset: Asset, use: Row, earlierRows: readonly Row[]): boolean {
  const overlapping = earlierRows.filter((earlier) => overlap(toDemand(earlier), toDemand(use)));
  const repeatsMember = overlapping.some(({ enterpriseId }) => enterpriseId === use.enterpriseId);
  return repeatsMember || areTooFewLeft(asset, toDemand(use), overlapping.map(toDemand));
}

const sendUses: MutationHandler = async (work, { uses, ...asset }) => {
  const rows = uses as readonly Row[];
  let outcome: Outcome | undefined;
  for (const [index, use] of rows.entries()) {
    const sent = sendUnlessCounted(work, RecordPastUse, { ...asset, ...use }, `use ${index}`);
    outcome = await sent.catch((error: unknown) => {
      throw inRow(error, index);
    });
    if (clashesWithEarlier(outcome.state as Asset, use, rows.slice(0, index)))
      throw new MalformedCommand([assetRefusal('USE_OVERLAPS', { field: `uses.${index}.startsAt` })]);
  }
  return outcome;
};

export const recordPastUses = mutation(
  {
    type: 'RecordPastUses',
    description:
      'A custodian or coordinator enters several uses from the logbook, each as with `recordPastUse`. All rows are checked before any is entered. It takes two people if the sender acts for the user or the owner.',
    input: objectSchema({
      ...pick(properties, ['assetId']),
      uses: described(nonEmptyListSchema(useSchema, maxUses), `The uses, ${maxUses} at most.`),
    }),
  },
  { returns: [changedEntity(assetShape)], handle: allOrNothing(sendUses) },
);
