import type { RequestContext } from '../graphql/context';
import type { MutationHandler } from './handler';
import { Mutations } from './mutations.service';

it('A mutation that sends several commands returns the consistency token of the last one', async () => {
  let position = 0n;
  const bus = { execute: async () => ({ position: ++position, stream: 'person-reop.person_1', state: {} }) };
  const mutations = new Mutations(
    bus as never,
    { identify: async () => ({ association: 'reop', person: 'person_1' }) } as never,
    { countCommand: () => undefined } as never,
    { renew: () => undefined } as never,
    { tokens: { encode: (_association: string, at: bigint) => `up to ${at}` } } as never,
  );
  const founding: MutationHandler = async ({ send }) => {
    const registered = await send({ type: 'RegisterPerson' }, {});
    await send({ type: 'CreateAssociation' }, {});
    return registered;
  };
  const answer = await mutations.run({} as RequestContext, { idempotencyKey: 'found' }, {}, founding);
  expect(answer.consistencyToken).toBe('up to 2');
});
