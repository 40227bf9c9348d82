import { step } from '../support/harness/story';
import { foundOnSharedServer } from '../support/scenes/shared-server';
import { evidence, giveRole } from '../support/scenes/village';

test('A list of members is refused if it names the cluster’s impartial agent as a member’s contact person', async () => {
  const { server, village } = await foundOnSharedServer(0, ['coordinator', 'treasurer']);
  const { coordinator } = village.by;
  await giveRole(server, village, 'sara', { role: 'CDA' }, { name: 'Sara Alemu', email: 'sara@example.org' });
  const enter = (member: object) => coordinator.does('registerEnterprises', { members: [member], evidence });

  await enter({ name: 'Ambo Oil', email: 'sara@example.org' });
  await expect(enter({ name: 'Dano Oil', person: 'Sara Alemu', email: 'sara@example.org' })).rejects.toThrow(
    'CDA_IS_IMPARTIAL',
  );

  const { enterprises } = await coordinator.ask(
    '{ enterprises(first: 5) { nodes { name mandates { person { name } } } } }',
  );
  expect(enterprises.nodes).toEqual([{ name: 'Ambo Oil', mandates: [{ person: { name: 'Ambo Oil' } }] }]);
});

test('A coordinator’s member list can make another officer the contact of the coordinator’s firm, once a second person confirms', async () => {
  const { server, village } = await foundOnSharedServer(0, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  await giveRole(server, village, 'hawi', { role: 'INSPECTOR' }, { name: 'Hawi Tola', email: 'hawi@example.org' });
  const { me } = await coordinator.ask('{ me { person { id } } }');
  const enter = (person: object) =>
    coordinator.does('registerEnterprises', {
      members: [{ name: 'Ambo Oil', registrationNumber: 'OR-1', ...person }],
      evidence,
    });
  const listWaiting = async (): Promise<{ id: string }[]> => (await treasurer.ask('{ proposals { id } }')).proposals;

  await enter({ officerId: me.person.id });
  const decisions = (await listWaiting()).map(({ id }) => ({ proposalId: id, verdict: 'FOR' }));
  await treasurer.does('decide', { decisions });
  await enter({ person: 'Hawi Tola', email: 'hawi@example.org' });

  expect(await listWaiting()).toHaveLength(1);
});

test('A list of members gives nobody the contacts or the mandate of a namesake', async () => {
  const { server, village } = await foundOnSharedServer(0, ['coordinator', 'treasurer']);
  const { coordinator } = village.by;
  await giveRole(server, village, 'hawi', { role: 'INSPECTOR' }, { name: 'Hawi Tola', phone: '+251911000001' });
  const officerId = (await coordinator.ask('{ me { person { id } } }')).me.person.id;
  const stranger = { phones: ['+251911000002'], email: 'stranger@example.org' };
  const enter = (member: object) => coordinator.does('registerEnterprises', { members: [member], evidence });
  const person = 'person { id phone email newPhone newEmail otherPhones }';
  const loadOfficers = async () => (await coordinator.ask(`{ association { roles { ${person} } } }`)).association.roles;
  async function loadFirm(firmName: string) {
    const { enterprises } = await coordinator.ask(
      `{ enterprises(first: 20) { nodes { id name mandates { ${person} } } } }`,
    );
    return enterprises.nodes.find(({ name }: { name: string }) => name === firmName);
  }
  const officers = await loadOfficers();

  await step('enters an officer’s namesake or relative as another person, and only once', async () => {
    const rows = [
      { name: 'Ambo Oil', person: 'Almaz', ...stranger },
      { name: 'Bako Soap', person: 'Almaz' },
      { name: 'Almaz', ...stranger },
      { name: 'Dano Mill', person: 'Tola, Hawi', ...stranger, isNewPerson: false },
      { name: 'Gedo Honey', person: 'Abebe Tola', ...stranger, phones: ['+251911000001'] },
      { name: 'Guder Wax', person: 'Tola Hawi', ...stranger, phones: ['+251911000001'] },
    ];
    for (const row of [...rows, ...rows]) {
      await enter(row);
      const { mandates } = await loadFirm(row.name);
      expect(mandates).toHaveLength(1);
      expect(officers).not.toContainEqual(mandates[0]);
      expect(await loadOfficers()).toEqual(officers);
    }
  });

  await step('adds no contacts to an officer who acts for the member already', async () => {
    await enter({ name: 'Jimma Coffee', officerId });
    await enter({ name: 'Jimma Coffee', person: 'Almaz', ...stranger });
    await enter({ name: 'Jimma Coffee', ...stranger });
    expect(await loadOfficers()).toEqual(officers);
  });

  await step('keeps two contact persons of one member apart who share a name', async () => {
    const son = { name: 'Ambo Oil', person: 'Almaz', phones: ['+251911000003'] };
    await enter({ ...son, id: (await loadFirm('Ambo Oil')).id, isNewPerson: true });
    const firm = await loadFirm('Ambo Oil');
    await enter(son);
    expect(firm.mandates).toHaveLength(2);
    expect(await loadFirm('Ambo Oil')).toEqual(firm);
  });

  await step('refuses to take somebody without a role as the officer', async () => {
    const [mandate] = (await loadFirm('Ambo Oil')).mandates;
    await expect(enter({ name: 'Holeta Dairy', person: 'Almaz', officerId: mandate.person.id })).rejects.toThrow(
      'NOT_FOUND',
    );
  });
});
