import { Type } from '@sinclair/typebox';
import { enterpriseIdSchema, RegisterConsortium, type RegisteredEnterprise } from '@jointly/domain';
import { optional, type EnterpriseId } from '@jointly/kernel';
import { consortia } from '@jointly/read-models';
import { allOrNothing, type MutationContext, type MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import type { PayloadField } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { enterEnterprise } from '../parties/enter-enterprise';

const nameAndCluster = defineQuery({
  waitsFor: [consortia],
  latest: true,
  async answer(_viewer, { id }: { readonly id: string }, models) {
    const [{ title: name, clusterId } = {}] = await models.consortia.consortiaById([id]);
    return name !== undefined && clusterId !== undefined ? { name, clusterId } : null;
  },
});

/** Enters the consortium as an enterprise and returns the enterprise's id; undefined if there is no such consortium. */
async function enterAsEnterprise(work: MutationContext, id: string, registrationNumber: string | undefined) {
  const consortium = await work.ask(nameAndCluster, { id });
  if (!consortium) return undefined;
  const number = registrationNumber !== undefined && { registrationNumber };
  // `MICRO` assumes that fewer than 10 people work for a new consortium.
  const registered = await enterEnterprise(work, { ...consortium, ...number, kind: 'CONSORTIUM', size: 'MICRO' });
  return (registered?.state as RegisteredEnterprise | undefined)?.enterpriseId;
}

const register: MutationHandler = allOrNothing(async (work, data) => {
  const { consortiumId, registrationNumber, enterpriseId: given } = data as unknown as Registering;
  // Without such a consortium, the command is refused, whatever the enterprise's id.
  const enterpriseId = given ?? (await enterAsEnterprise(work, consortiumId, registrationNumber)) ?? 'unknown';
  return work.send(RegisterConsortium, { ...data, enterpriseId });
});

interface Registering {
  readonly consortiumId: string;
  readonly registrationNumber?: string;
  readonly enterpriseId?: EnterpriseId;
}

/** The command requires an enterprise. The mutation can create it, so its input declares it again as optional. */
const { enterpriseId: _required, ...fields } = RegisterConsortium.input.properties;

/** Registers a consortium, which also becomes an enterprise. If it is one already, the input names this enterprise. */
export const registerConsortium = (returns: readonly PayloadField[]) =>
  mutation(
    {
      ...RegisterConsortium,
      input: Type.Object({
        enterpriseId: optional(
          enterpriseIdSchema,
          'The consortium as an enterprise of the kind CONSORTIUM. Absent to create this enterprise.',
        ),
        ...fields,
      }),
    },
    { returns, handle: register },
  );
