import { SpawnedServer } from '../../../support/harness/spawned-server';
import { afterTest, step } from '../../../support/harness/story';
import { flour } from '../../../support/scenes/flour';
import { birr } from '../../../support/scenes/village';
import { personOf } from '../../../support/scenes/workshop';
import { buySeed } from './joint-actions';
import { Officers, paper } from './officers';
import { readLines } from './review-lines';

test('The review says who gains, and how much', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const officers = await Officers.on(server, 4, true);
  const { by, supplierId } = officers.village;
  const firmId = officers.party(0).id;
  const gainsOf = (partyId: string, amount: number) => readLines(officers, amount, `inFavourOf: "${partyId}"`);
  await officers.goTo(1, 6);
  await officers.do('changeRules', { salesTax: '0.19' }, by.coordinator);

  await step('a corrected invoice gives only the difference: a quarter of 1,000, with tax', async () => {
    const sellerId = await buySeed(officers);
    await officers.goTo(1, 7);
    const { bulkPurchases } = await by.treasurer.ask('{ bulkPurchases(first: 1) { nodes { id invoices { id } } } }');
    const [{ id: purchaseId, invoices }] = bulkPurchases.nodes;
    const lines = [{ kind: 'GOODS', amount: birr(47_000) }];
    await officers.do('recordInvoice', {
      purchaseId,
      supplierId: sellerId,
      number: 'GG-4471',
      lines,
      evidence: paper('GG-4471'),
      corrects: invoices[0].id,
    });
    expect([await gainsOf(firmId, 14_280), await gainsOf(firmId, 297.5)]).toEqual([
      [],
      [expect.stringMatching(/^BILL_REDUCED \w+$/)],
    ]);
  });

  await step('a supplier with a stated interest is followed although a program sends only its name', async () => {
    await officers.do('recordPartyInterest', { supplierId, reason: 'My husband owns it.' }, by.coordinator);
    const named = { supplierId: undefined, partyName: 'the SEED UNION Ltd.', amount: birr(460), costs: undefined };
    await officers.do('recordJointAction', flour(officers.village, named), by.coordinator);
    expect(await gainsOf(supplierId, 460)).toEqual(['OTHER PAPER OWN_DECISION']);
  });

  await step('the sums say whose firm or interest each party is', async () => {
    const { auditAccess } = await by.cashier.ask(
      '{ auditAccess { reviewTotals { gains { party { id } officers { id } } } } }',
    );
    const coordinator = { id: await personOf(by.coordinator) };
    for (const id of [supplierId, firmId])
      expect(auditAccess.reviewTotals.gains).toContainEqual({ party: { id }, officers: [coordinator] });
  });

  await step('ending the interest first hides nothing', async () => {
    const ending = { supplierId, endsFor: await personOf(by.coordinator), reason: 'He sold it.' };
    await officers.do('recordPartyInterest', ending, by.treasurer);
    const named = {
      title: 'Salt',
      supplierId: undefined,
      partyName: 'Seed Union',
      amount: birr(470),
      costs: undefined,
    };
    await officers.do('recordJointAction', flour(officers.village, named), by.coordinator);
    expect(await gainsOf(supplierId, 470)).toHaveLength(1);
  });
});
