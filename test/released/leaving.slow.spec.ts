import { Client, proposals, verdict } from '../support/harness/client';
import { expectSoundLog } from '../support/harness/command-line';
import { releasedServer } from './release';

const tendering = 'purchase_25393a379bd45b928cb538aab965999c';
const committing = 'purchase_59109316a2685e5c99684776c3a276a1';
/** It asked for 150 of the 1,350 kg in both, before the update. */
const enterpriseId = 'enterprise_aebd757e581a5fa2aca9397be8ec4820';

const part = `bulkPurchase(id: "${committing}") { part(enterpriseId: "${enterpriseId}") { commitment { status counts } } }`;
const compared = `bulkPurchase(id: "${tendering}") { offerComparison { quantity { value } } }`;

it('A purchase saved by an earlier release leaves out a member’s order if its price limit is too low or the member leaves', async () => {
  const { server } = await releasedServer('0.2.0');
  const [member, coordinator] = await Promise.all(
    ['member-14', 'coordinator'].map((subject) => Client.of(server, subject, 'reop')),
  );
  const commits = async (amount: string) => {
    const commitment = { quantity: { value: '150', unit: 'kg' }, maximumLandedUnitPrice: { amount, currency: 'ETB' } };
    const input = { purchaseId: committing, enterpriseId, termsVersion: 1, ...commitment };
    return (await member!.say('makeCommitment', input, `query { ${part} }`))['query'].bulkPurchase.part.commitment;
  };
  expect(await commits('1')).toEqual({ status: 'BINDING', counts: false });
  expect(await commits('99')).toEqual({ status: 'BINDING', counts: true });

  const proposed = await coordinator!.does('endMembership', { enterpriseId, reason: 'It closed.' }, proposals);
  const treasurer = await Client.of(server, 'treasurer', 'reop');
  const left = await treasurer.does('decide', verdict(proposed), `query { ${compared} own: ${part} }`);
  expect(left['query']).toEqual({
    bulkPurchase: { offerComparison: { quantity: { value: '1200' } } },
    own: { part: { commitment: { status: 'WITHDRAWN', counts: false } } },
  });
  await expectSoundLog(server, 'reop');
  // This also starts the processes over, and fails if they record anything.
  await server.discard();
});
