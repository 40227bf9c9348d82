// Enters what several members said by phone. Each row becomes one command.
import { Type } from '@sinclair/typebox';
import {
  basketLinesSchema,
  idSchema,
  instantSchema,
  memberIdSchema,
  unitPriceSchema,
  nonEmptyListSchema,
  objectSchema,
  piecesSchema,
  PledgeByPhone,
  PromiseToSellByPhone,
} from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import {
  described,
  ifSet,
  inputRefusal,
  inputRefusals,
  named,
  optional,
  orThrow,
  quantitySchema,
  type JsonObject,
} from '@jointly/kernel';
import { defineMutation } from '../../core/commands/define-mutation';
import { carryOutEach } from '../../core/commands/each';
import { unknownId, type Answer, type MutationHandler } from '../../core/commands/handler';
import { type Envelope } from '../../core/graphql/types/mutation-payload';
import { defineQuery } from '../../core/queries/query';
import { loadPurchase } from '../../core/queries/states';
import { listAnswerKinds } from '../joint-actions/phone-answers';
import { toUndecidedAnswer } from '../../core/commands/mutations.service';

const rowSchema = named(
  'PhoneOrderRow',
  'What one member said by phone. Give only the fields that the joint action takes.',
  objectSchema({
    enterpriseId: memberIdSchema,
    lines: optional(basketLinesSchema, 'For an order round: the whole basket.'),
    quantity: optional(quantitySchema, 'For a bulk purchase: what the member will buy.'),
    maximumLandedUnitPrice: optional(
      unitPriceSchema,
      'For a bulk purchase: the most that it pays per unit, with all costs.',
    ),
    promised: optional(
      orThrow(PromiseToSellByPhone.input.properties['promised'], 'the field of a promise'),
      'For a joint sale: the quantities by grade.',
    ),
    amount: optional(
      orThrow(PledgeByPhone.input.properties['amount'], 'the field of a pledge'),
      'For a funding: the most that the member contributes.',
    ),
    start: optional(instantSchema, 'For a booking: when it begins.'),
    end: optional(instantSchema, 'For a booking: when it ends.'),
    pieces: optional(piecesSchema, 'For a booking: how many pieces it takes. Absent for one.'),
    corrects: optional(idSchema, 'For a booking: the proposal of the waiting booking that it replaces.'),
    isWithdrawal: optional(
      Type.Boolean(),
      'True to take back a basket, commitment, promise or pledge that came by phone. This waits for confirmation too.',
    ),
  }),
);

const actionSchema = objectSchema({
  actionId: described(idSchema, 'The order round, bulk purchase, joint sale or shared asset, or what is funded.'),
  version: optional(
    Type.Integer({ minimum: 1 }),
    'The round’s `version` or the purchase’s `termsVersion` that members were told. Absent for the present one.',
  ),
});

const input = objectSchema({
  ...actionSchema.properties,
  rows: described(nonEmptyListSchema(rowSchema, 100), 'The members’ answers, 100 at most.'),
});

const description =
  'A coordinator or a treasurer enters what members ordered, promised, pledged or booked by phone. A row binds once its member or another officer confirms it with `decide`. Only a basket also binds a day after its member got a message. A row replaces the member’s earlier row, and never its own answer. Rows that `userErrors` does not name were entered, or were there already. It takes two people.';

const presentTerms = defineQuery({
  waitsFor: [],
  async answer(_viewer, purchaseId: string, models) {
    const purchase = await loadPurchase(purchaseId, models);
    return { version: purchase.status === 'ABSENT' ? 1 : purchase.termsVersion };
  },
});

const enterRow: MutationHandler = async ({ send, ask }, { actionId, version, isWithdrawal, corrects, ...row }) => {
  // Most joint actions take one kind of answer. A shared asset takes two: a pledge comes first, and a booking last.
  const kinds = listAnswerKinds(actionId as string);
  const answerKind = row['start'] || row['end'] ? kinds.at(-1) : kinds[0];
  if (!answerKind) throw unknownId('joint action that takes orders by phone', 'actionId');
  const replacedEntryId = (corrects as string | undefined)?.replace(/^proposal_/, '');
  const basketFields = answerKind.kind === 'BASKET' && { skipIfSame: true, ...ifSet({ version }) };
  const data = {
    ...row,
    ...ifSet({ corrects: replacedEntryId }),
    ...basketFields,
    [answerKind.idField]: actionId,
  } as JsonObject;
  if (isWithdrawal) {
    if (!answerKind.withdrawal)
      throw new MalformedCommand([inputRefusal('isWithdrawal', 'must be absent for a booking')]);
    const [command, fields] = answerKind.withdrawal;
    return send(command, { ...data, ...fields });
  }
  if (answerKind.kind !== 'COMMITMENT') return send(answerKind.command, data);
  const termsVersion = version ?? (await ask(presentTerms, actionId as string)).version;
  return send(answerKind.command, { ...data, termsVersion });
};

type Row = { readonly enterpriseId: string; readonly start?: string };

/** A second row would silently replace the first. Only bookings can stand side by side. */
const repeatsMember = (row: Row, rows: readonly Row[]): boolean =>
  !row.start && rows.find(({ enterpriseId, start }) => !start && enterpriseId === row.enterpriseId) !== row;

const refuseRepeated: MutationHandler = () => {
  throw new MalformedCommand([inputRefusal('enterpriseId', 'must not be in an earlier row')]);
};

export const recordPhoneOrders = defineMutation(
  { type: 'RecordPhoneOrders', description, input },
  {
    cost: 2_000,
    async resolve(
      { idempotencyKey, rows, ...action }: Envelope & { readonly rows: readonly Row[] },
      { run },
    ): Promise<Answer> {
      const refusals = inputRefusals(actionSchema, action);
      if (refusals.length > 0) return toUndecidedAnswer(refusals);
      const answers: Answer[] = [];
      // A row's name is part of its idempotency key. All rows are in one group, so they run in their order.
      const nameOf = (_row: Row, index: number) => `${index}`;
      const list = { field: 'rows', items: rows, idempotencyKey, nameOf, groupOf: () => 'all' };
      const { answer } = await carryOutEach(list, async (row, envelope, within) => {
        const handle = repeatsMember(row, rows) ? refuseRepeated : enterRow;
        const rowAnswer = await run(envelope, { ...action, ...row }, handle, { within });
        answers.push(rowAnswer);
        return rowAnswer;
      });
      return { ...answer, commands: answers.flatMap(({ commands = [] }) => commands) };
    },
  },
);
