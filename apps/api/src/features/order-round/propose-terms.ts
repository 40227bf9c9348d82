// Handles the proposal of supply terms. It refuses a code that another supplier's agreement has, since the code is part
// of the numbers of purchase orders. A proposal needs the supplier's offer as evidence. If the input has no evidence,
// the file from which the price list was imported is used.
import { bookOf, ProposeSupplyTerms, roundRefusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { ifSet } from '@jointly/kernel';
import { paperScheme } from '@jointly/papers';
import { orderRounds } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import { isCoordinatorOfBook } from './reading';

type Proposed = { readonly code: string; readonly supplierId: string; readonly priceListId: string };

const isCodeTaken = defineQuery({
  waitsFor: [orderRounds],
  async answer(viewer, { code, supplierId, priceListId }: Proposed, models) {
    // Only coordinators learn that a code is taken. The command itself refuses everybody else.
    if (!(await isCoordinatorOfBook(viewer, priceListId))) return false;
    const agreements = await models.orderRounds.agreementsWithCode(code, bookOf(priceListId));
    return agreements.length > 0 && agreements.every((agreement) => agreement.supplierId !== supplierId);
  },
});

const fileOfList = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  async answer(viewer, { priceListId }: Proposed, models) {
    if (!(await isCoordinatorOfBook(viewer, priceListId))) return undefined;
    const [list] = await models.orderRounds.priceListsById([priceListId]);
    return list?.file && { uri: `${paperScheme}${list.file.sha256}`, sha256: list.file.sha256 };
  },
});

export const proposeTerms: MutationHandler = async ({ ask, send }, data) => {
  const { code } = data as Proposed;
  if (await ask(isCodeTaken, data as Proposed))
    throw new MalformedCommand([roundRefusal('AGREEMENT_CODE_TAKEN', { code })]);
  const evidence = data['evidence'] ?? (await ask(fileOfList, data as Proposed));
  return send(ProposeSupplyTerms, { ...data, ...ifSet({ evidence }) });
};
