import { enterpriseIdSchema, RegisterConsortium, type RegisteredEnterprise } from '@jointly/domain';
import { ifSet, optional, orThrow, type JsonObject } from '@jointly/kernel';
import { allOrNothing, type MutationContext } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import type { PayloadField } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { loadConsortium } from '../../core/queries/states';
import { enterEnterprise } from '../parties/enter-enterprise';

const consortiumState = defineQuery({
  waitsFor: [],
  answer: (_viewer, id: string, models) => loadConsortium(id, models),
});

/** Enters the consortium as an enterprise and returns the enterprise's id. */
async function enterAsEnterprise(work: MutationContext, { consortiumId, registrationNumber }: JsonObject) {
  const state = await work.ask(consortiumState, consortiumId as string);
  // If the consortium does not exist, `RegisterConsortium` is refused anyway, so a placeholder id is enough.
  if (state.status === 'ABSENT') return 'unknown';
  const record = { name: state.title, clusterId: state.clusterId, ...ifSet({ registrationNumber }) };
  // `MICRO` assumes that fewer than 10 people work for a new consortium.
  const outcome = await enterEnterprise(work, { ...record, kind: 'CONSORTIUM', size: 'MICRO' });
  const enterprise = orThrow(outcome, 'the consortium’s new enterprise').state as RegisteredEnterprise;
  return enterprise.enterpriseId;
}

/**
 * Defines the mutation that registers a consortium. A registered consortium is also an enterprise in the association's
 * register. The mutation creates that enterprise, unless the input names an existing one.
 */
export const registerConsortium = (returns: readonly PayloadField[]) =>
  mutation(RegisterConsortium, {
    returns,
    add: {
      enterpriseId: optional(
        enterpriseIdSchema,
        'The consortium as an enterprise of the kind CONSORTIUM. Absent to create this enterprise.',
      ),
    },
    handle: allOrNothing(async (work, data) =>
      work.send(RegisterConsortium, {
        ...data,
        enterpriseId: data['enterpriseId'] ?? (await enterAsEnterprise(work, data)),
      }),
    ),
  });
