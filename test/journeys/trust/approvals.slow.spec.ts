import { eventually, proposals, repeatLater, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';

const value = 'type text money { amount }';
const changes = `changes { field before { ${value} } after { ${value} } }`;

interface Value {
  readonly text: string | null;
  readonly money: { readonly amount: string } | null;
}
type Change = { readonly field: string } & Record<'before' | 'after', readonly Value[]>;

/** What this person sees of a proposal: "old → new" by field. Null if they see no changes. */
async function seenBy(person: Client, id: string): Promise<Record<string, string> | null> {
  const { node } = await person.ask(`query ($id: ID!) { node(id: $id) { ... on Proposal { ${changes} } } }`, { id });
  const words = (values: readonly Value[]) => values.map(({ text, money }) => money?.amount ?? text ?? 'erased').join();
  const line = ({ field, before, after }: Change) => [field, [words(before), words(after)].filter(Boolean).join(' → ')];
  return node.changes && Object.fromEntries(node.changes.map(line));
}

test('A proposal shows everything that its approval changes', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 2);

  const proposes = async (verb: string, input: object) => {
    const payload = await village.by.coordinator.does(verb, input, 'proposals { id person { id } }');
    return { payload, id: payload['proposals'][0].id as string };
  };

  await step('A treasurer sees both contacts of a new officer, and other approvers see neither', async () => {
    const person = { name: 'Saba', phone: '+251911000001', email: 'almaz@example.org' };
    const { id } = await proposes('grantRole', { person, role: 'TREASURER' });
    const role = { personId: 'Saba', role: 'TREASURER' };
    expect(await seenBy(village.by.treasurer, id)).toEqual({ ...role, phone: person.phone, email: person.email });
    for (const other of [village.by.inspector, village.members[0]!.by]) expect(await seenBy(other, id)).toEqual(role);
  });

  await step('A supplier keeps its telephone number until another person confirms the new one', async () => {
    const { by, supplierId } = village;
    const phone = async () =>
      (await by.treasurer.ask(`{ node(id: "${supplierId}") { ... on Supplier { phone } } }`)).node.phone;
    await by.treasurer.does(
      'decide',
      verdict((await proposes('correctEntry', { id: supplierId, phone: '+251911000002' })).payload),
    );
    const { payload, id } = await proposes('correctEntry', { id: supplierId, phone: '+251911000003' });
    expect(await phone()).toBe('+251911000002');
    expect(await seenBy(by.treasurer, id)).toEqual({
      supplierId: 'Seed Union',
      phone: '+251911000002 → +251911000003',
    });
    expect(await by.coordinator.isRefused('decide', verdict(payload))).toBe('SAME_PERSON');
    await by.treasurer.does('decide', verdict(payload));
    expect(await phone()).toBe('+251911000003');
  });

  await step('A list with a known phone number and a new name renames nobody before approval', async () => {
    const { coordinator, treasurer } = village.by;
    const list = (person: string) => ({ members: [{ name: 'Fana Oil', person, phones: ['0911223344'] }], evidence });
    const mandate = await proposes('registerEnterprises', list('Hawi'));
    await treasurer.does('decide', verdict(mandate.payload));
    const personId = mandate.payload['proposals'][0].person.id as string;
    const name = async () => (await treasurer.ask(`{ node(id: "${personId}") { ... on Person { name } } }`)).node.name;
    const { payload, id } = await proposes('registerEnterprises', list('Tola'));
    expect([await name(), (await seenBy(treasurer, id))!['name']]).toEqual(['Hawi', 'Hawi → Tola']);
    expect((await coordinator.does('registerEnterprises', list('Tola'), proposals))['proposals']).toEqual([]);
    await treasurer.does('decide', verdict(payload));
    expect(await name()).toBe('Tola');
  });

  await step('A proposed name is erased with its person', async () => {
    const { coordinator, treasurer } = village.by;
    const { personId } = await coordinator.does('registerPerson', { person: { name: 'Sara' } }, 'personId');
    const { id } = await proposes('correctEntry', { id: personId, name: 'Sara Alemu' });
    await coordinator.does('eraseEntry', { id: personId, reason: 'OBJECTION' });
    const erased = await eventually(
      () => seenBy(treasurer, id),
      (seen) => seen!['name'] === 'erased',
    );
    expect(erased).toEqual({ name: 'erased', personId: 'erased' });
  });

  await step('A higher limit waits with its old and new value, and the history keeps both', async () => {
    const { coordinator, treasurer, inspector } = village.by;
    const { payload, id } = await proposes('changeRules', { costLimit: birr(5_000), invoiceTolerance: '0.01' });
    expect([await seenBy(treasurer, id), await seenBy(inspector, id)]).toEqual([
      { costLimit: '1000.00 → 5000.00' },
      null,
    ]);
    await treasurer.does('decide', verdict(payload));
    const { history } = await coordinator.ask('{ history(id: "village", first: 100) { nodes { says } } }');
    expect(history.nodes.slice(-3).map(({ says }: { says: string }) => says)).toEqual([
      expect.stringMatching(/^Almaz changed .*\. Invoices may exceed the agreed sum by: 1% \(before: 2%\)\.$/),
      expect.stringMatching(/^Almaz proposed .*: 5000\.00 ETB\.$/),
      expect.stringMatching(/^treasurer approved .*: 5000\.00 ETB \(before: 1000\.00 ETB\)\.$/),
    ]);
  });

  await step('The only officer’s looser rules wait for a member’s delegate', async () => {
    const { by, members } = await found(server, 'alone', 1, ['coordinator', 'treasurer']);
    const { me } = await by.treasurer.ask('{ me { person { id } } }');
    await by.treasurer.does('revokeRole', { personId: me.person.id, role: 'TREASURER' });
    const asked = await by.coordinator.does(
      'changeRules',
      { costLimit: birr(5_000) },
      'proposals { id waitsFor { name } }',
    );
    expect(asked['proposals']).toMatchObject([{ waitsFor: [{ name: 'Delegate of Presser 0' }] }]);
    expect(await seenBy(members[0]!.by, asked['proposals'][0].id)).toEqual({ costLimit: '1000.00 → 5000.00' });
    await members[0]!.by.does('decide', verdict(asked));
    const { association } = await by.coordinator.ask('{ association { rules { costLimit { amount } } } }');
    expect(association.rules.costLimit.amount).toBe('5000.00');
  });
});
