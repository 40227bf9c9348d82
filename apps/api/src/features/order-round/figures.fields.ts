// Before a round is billed, a second officer has to accept certain figures that another officer entered: a price that
// is not on the price list, or that members take more of an article than arrived. Nobody accepts their own entry. This
// field lists those figures, and who can accept them.
import { Type } from '@sinclair/typebox';
import {
  articleSchema,
  figureKindSchema,
  figuresToAccept as findFigures,
  idSchema,
  mayAccept,
  mostFiguresAtOnce,
  staysOpen,
  unitPriceSchema,
  type RoundFigure,
} from '@jointly/domain';
import { described, moneySchema, optional, quantityValueSchema, type PersonId } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { takerShape } from './extras.fields';
import { loadRound, seesBaskets } from './reading';

const figureShape = defineDocument('RoundFigure', 'A price or a difference that a second officer has to accept.', {
  key: described(Type.String(), 'For `accepts`. It changes with anything that is shown here.'),
  kind: figureKindSchema,
  article: described(articleSchema, 'The goods, with the price and the deposit that were entered.'),
  listPrice: optional(unitPriceSchema, 'What the same goods cost on the list. Null if they are not on it.'),
  takers: described(Type.Array(takerShape), 'The members that take the goods or return their empties.'),
  taken: described(quantityValueSchema, 'What all members take.'),
  received: optional(quantityValueSchema, 'What arrived. Null for a price.'),
  amount: described(moneySchema, 'What members take at this price, or beyond what arrived, without tax.'),
  recordedByIds: described(Type.Array(idSchema), 'Those who entered it since the last billing.'),
  personIds: described(
    Type.Array(idSchema),
    'Those who can accept it with `acceptRoundFigures`. Empty if a treasurer can accept all with the billing.',
  ),
});

/**
 * Returns a function that lists the officers who are asked to accept a figure before the billing. A treasurer can
 * accept figures as part of the billing. So officers are asked only if no treasurer can accept all figures at once:
 * there are too many, or each treasurer has entered some of them.
 */
function createAcceptorFinder(
  figures: readonly RoundFigure[],
  treasurers: readonly PersonId[],
  officers: readonly PersonId[],
) {
  const areTooMany = figures.length > mostFiguresAtOnce;
  // `staysOpen` says whether a figure would still need somebody else after this person has accepted it.
  const canAcceptAll = (treasurer: PersonId) => !figures.some((figure) => staysOpen(figure, treasurer));
  const isBillingBlocked = areTooMany || !treasurers.some(canAcceptAll);
  return (figure: RoundFigure): PersonId[] => {
    if (!isBillingBlocked) return [];
    const isObstacle = areTooMany || treasurers.some((treasurer) => staysOpen(figure, treasurer));
    return isObstacle ? officers.filter((person) => mayAccept(figure, person)) : [];
  };
}

export const figuresToAccept = defineField(orderRoundShape, 'figuresToAccept', {
  description: `The first ${mostFiguresAtOnce} prices and differences that \`billRound\` needs accepted. Empty if the viewer may not see all baskets.`,
  type: [figureShape],
  cost: 1_000,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    const figures = seesBaskets(viewer, round) ? findFigures(round, articles) : [];
    if (figures.length === 0) return [];
    const viewerInBook = await viewer.withRightsIn(id);
    const officers = viewerInBook.officersAs(['COORDINATOR', 'INSPECTOR', 'TREASURER'], [round.clusterId, id]);
    const findAcceptors = createAcceptorFinder(figures, viewerInBook.officersAs(['TREASURER']), officers);
    return figures
      .slice(0, mostFiguresAtOnce)
      .map((figure) => ({ ...figure, recordedByIds: figure.recorders, personIds: findAcceptors(figure) }));
  },
});
