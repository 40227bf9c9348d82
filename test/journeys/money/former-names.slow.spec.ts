// A bank can print a party's old name long after the association has changed it.
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';

test('A row of a bank statement is matched by the former names of a party', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { by, members, supplierId, clusterId } = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const [first, second] = members.map(({ enterpriseId }) => enterpriseId) as [string, string];
  const { coordinator, treasurer } = by;

  async function doWithApproval(mutation: string, input: object, choice: 'FOR' | 'AGAINST' = 'FOR'): Promise<void> {
    await treasurer.does('decide', verdict(await coordinator.does(mutation, input, proposals), choice, 'Checked.'));
  }
  async function rename(id: string, ...names: readonly string[]): Promise<void> {
    for (const name of names) await doWithApproval('correctEntry', { id, name });
  }
  async function match(name: string) {
    const query = 'query ($text: String) { bankRows(text: $text) { certainty party { id } } }';
    const [row] = (await treasurer.ask(query, { text: `Date;Text;Amount\n2025-12-20;${name};120.00` })).bankRows;
    return row.certainty === 'ENTERED' ? 'ENTERED' : row.party?.id;
  }

  await step('finds a member, its delegate and a supplier by each name that they had', async () => {
    await rename(first, 'Alder Bakery', 'Sunrise Bread', 'Morning Loaf');
    await rename(members[1]!.personId, 'Hana Wolde', 'Tigist Bekele');
    await rename(supplierId, 'Highland Grain');
    const names = ['ALDER BAKERY', 'SUNRISE BREAD', 'MORNING LOAF', 'HANA WOLDE', 'SEED UNION'];
    expect(await Promise.all(names.map(match))).toEqual([first, first, first, second, supplierId]);
  });

  await step('does not know a name that was rejected', async () => {
    await doWithApproval('correctEntry', { id: first, name: 'Cedar Cakes' }, 'AGAINST');
    expect(await match('CEDAR CAKES')).toBeUndefined();
  });

  await step('gives a name to the party that has it now', async () => {
    await rename(second, 'Sunrise Bread');
    expect(await match('SUNRISE BREAD')).toBe(second);
  });

  await step('knows the name of a duplicate that was joined to a member', async () => {
    const firm = { name: 'Damson Farm', registrationNumber: 'ET-7', kind: 'FIRM', size: 'MICRO', sector: 'Oil' };
    const registered = await coordinator.does('registerEnterprise', { ...firm, clusterId }, 'enterpriseId');
    await doWithApproval('joinEntries', { duplicateId: registered['enterpriseId'], originalId: first });
    expect(await match('DAMSON FARM')).toBe(first);
  });

  await step('does not take the row for the typed payment of another member', async () => {
    const payment = { direction: 'IN', amount: birr(120), reference: 'Dues', paidAt: '2025-12-20T09:00:00Z' };
    await treasurer.does('enterPayments', { payments: [{ ...payment, party: { kind: 'MEMBER', id: second } }] });
    expect([await match('ALDER BAKERY'), await match('HANA WOLDE')]).toEqual([first, 'ENTERED']);
  });

  await step('forgets all names of a member that is erased', async () => {
    await doWithApproval('endMembership', { enterpriseId: first, reason: 'It has moved.' });
    await coordinator.does('eraseEntry', { id: first, reason: 'OBJECTION' });
    // A row that names nobody fits the typed payment.
    expect([await match('ALDER BAKERY'), await match('DAMSON FARM')]).toEqual(['ENTERED', 'ENTERED']);
  });
});
