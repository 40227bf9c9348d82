// Sets the baskets of several members from one signed list. Each basket becomes one `SetBasket` command.
import type { Static } from '@sinclair/typebox';
import {
  basketLinesSchema,
  evidenceSchema,
  idSchema,
  memberIdSchema,
  nonEmptyListSchema,
  objectSchema,
  membersRefusal,
  SetBasket,
  shownVersionField,
} from '@jointly/domain';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import { described, named, optional, orThrow } from '@jointly/kernel';
import { allOrNothing, CommandRefused } from '../../core/commands/handler';

const listedBasket = named(
  'ListedBasket',
  'One member’s basket on a list.',
  objectSchema({
    enterpriseId: memberIdSchema,
    lines: described(
      basketLinesSchema,
      'The articles with their quantities. They replace the member’s earlier basket.',
    ),
  }),
);

const input = objectSchema({
  roundId: described(idSchema, 'The round, as `orderRounds` lists it.'),
  baskets: described(nonEmptyListSchema(listedBasket, 100), 'The baskets, 100 at most.'),
  evidence: optional(evidenceSchema, 'The signed list. A leader who acts for all these members needs none.'),
  ...shownVersionField,
});

export const SetBaskets = {
  type: 'SetBaskets',
  description:
    'A coordinator enters baskets from a meeting, which another person then confirms, or a leader sets those of its members. If one is refused, none is set.',
  input,
};

/** Throws the refusal of one basket again, with the path of its field in the whole input, such as "baskets.3.lines". */
function throwForBasket(error: unknown, index: number): never {
  if (!(error instanceof CommandRefused)) throw error;
  const { field = 'enterpriseId', ...refusal } = orThrow(error.outcome.refusal, 'the refusal of a refused command');
  const isCommonField = field in input.properties;
  throw new MalformedCommand([{ ...refusal, field: isCommonField ? field : `baskets.${index}.${field}` }]);
}

export const setEachBasket = allOrNothing(async ({ send }, data) => {
  const { baskets, ...commonFields } = data as Static<typeof input>;
  // This only refuses a member that is listed twice. `SetBasket` checks everything else.
  const noFurtherCheck = () => undefined;
  const duplicateRefusal = membersRefusal(baskets, 'baskets', noFurtherCheck);
  if (duplicateRefusal) throw new MalformedCommand([duplicateRefusal]);
  let outcome: Outcome | undefined;
  for (const [index, basket] of baskets.entries()) {
    const idempotencyKeySuffix = basket.enterpriseId;
    const sending = send(SetBasket, { ...commonFields, ...basket }, idempotencyKeySuffix);
    outcome = await sending.catch((error: unknown) => throwForBasket(error, index));
  }
  return outcome;
});
