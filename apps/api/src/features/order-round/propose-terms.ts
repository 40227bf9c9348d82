// Gives each agreement a code of its own, since the code is part of its purchase orders' numbers.
import { ProposeSupplyTerms, roundRefusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { orderRounds } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';

type Proposed = { readonly code: string; readonly supplierId: string };

const isCodeTaken = defineQuery({
  waitsFor: [orderRounds],
  async answer(viewer, { code, supplierId }: Proposed, models) {
    // Only coordinators learn that a code is taken. The command itself refuses everybody else.
    if (!viewer.holds('COORDINATOR')) return false;
    const found = await models.orderRounds.agreementsWithCode(code);
    return found.length > 0 && found.every((agreement) => agreement.supplierId !== supplierId);
  },
});

export const proposeTerms: MutationHandler = async ({ ask, send }, data) => {
  const { code, supplierId } = data as Proposed;
  if (await ask(isCodeTaken, { code, supplierId }))
    throw new MalformedCommand([roundRefusal('AGREEMENT_CODE_TAKEN', { code })]);
  return send(ProposeSupplyTerms, data);
};
