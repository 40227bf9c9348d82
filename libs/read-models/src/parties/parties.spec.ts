import {
  AdmitMember,
  AppointDelegate,
  ChangeClusterStage,
  ConfirmRole,
  CorrectEntry,
  DeactivateSupplier,
  EndMandate,
  EndMembership,
  EraseEntry,
  GrantRole,
  RegisterEnterprise,
  RegisterPerson,
  RegisterSupplier,
  ReserveLegalIdentity,
  RevokeRole,
} from '@jointly/domain';
import {
  idIn,
  inspector,
  memberId,
  morning,
  officers,
  oilCluster,
  paper,
  testAssociation,
  Story,
  treasurer,
} from '@jointly/domain/testing';
import { days, later, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { sealed, lookAt } from '../testing/look-at';

const tolosa = memberId(1);
const bekele = memberId(2);
const chala = memberId(3);
const elsewhere = 'samara' as typeof testAssociation;

const identity = 'i'.repeat(43);

/** A coordinator has entered three members, Hawi who may commit for the first of them, and a supplier. */
function registered() {
  const story = new Story({ members: 0 });
  for (const enterpriseId of [tolosa, bekele, chala]) enters(story, enterpriseId);
  const contact = { name: 'Hawi Tolosa', phone: '+251911000001', identity };
  const hawi = idIn(story.does(RegisterPerson, contact), 'personId') as PersonId;
  const scopes = ['COMMIT'] as ['COMMIT'];
  const appointment = { enterpriseId: tolosa, personId: hawi, identity, scopes, evidence: paper };
  const mandateId = idIn(story.does(AppointDelegate, appointment), 'mandateId');
  const adama = idIn(story.does(RegisterSupplier, { name: 'Adama Seeds' }), 'supplierId');
  return { story, hawi, mandateId, adama };
}

function enters(story: Story, enterpriseId: EnterpriseId): void {
  const legalIdentity = enterpriseId.padEnd(43, '_');
  const record = { name: `${enterpriseId} press`, kind: 'FIRM', size: 'MICRO', sector: 'Edible oil' } as const;
  story.does(ReserveLegalIdentity, { legalIdentity, enterpriseId });
  story.does(RegisterEnterprise, { enterpriseId, legalIdentity, ...record, clusterId: oilCluster });
  story.does(AdmitMember, { enterpriseId });
}

describe('The directory of parties', () => {
  it('returns the association with its current rules and who holds which role', async () => {
    const { story } = registered();
    story.does(CorrectEntry, { id: testAssociation, name: 'Oil Pressers of Adama' });
    const association = await lookAt(story, ({ directory }) => directory.association());
    expect(association).toMatchObject({
      name: 'Oil Pressers of Adama',
      currency: 'ETB',
      locale: null,
      rules: { version: 1 },
    });
    expect(association!.grants).toEqual(officers.map(([personId, role]) => ({ personId, role })));
  });

  it('stores names encrypted, with the event that they were encrypted for', async () => {
    const { story, hawi, adama } = registered();
    await lookAt(story, async ({ directory }) => {
      const [enterprise] = await directory.enterprisesById([tolosa]);
      const place = { stream: `enterprise-reop.${tolosa}` };
      expect(enterprise!.name).toMatchObject({ field: sealed(`${tolosa} press`), place });
      const [supplier] = await directory.suppliersById([adama]);
      expect(supplier!.name?.field).toEqual(sealed('Adama Seeds'));
      const [person] = await directory.personsById([hawi]);
      const contact = [person!.name?.field, person!.phone?.field, person!.email];
      expect(contact).toEqual([sealed('Hawi Tolosa'), sealed('+251911000001'), null]);
    });
  });

  it('lists enterprises in the order of registration, page by page', async () => {
    await lookAt(registered().story, async ({ directory }) => {
      const inCluster = { clusterId: oilCluster };
      const first = await directory.enterprises({ first: 2 }, inCluster);
      const rest = await directory.enterprises({ first: 2, after: first.entries.at(-1)!.since }, inCluster);
      expect(first.entries.map(({ id }) => id)).toEqual([tolosa, bekele]);
      expect(rest.entries.map(({ id }) => id)).toEqual([chala]);
      expect([first.hasNextPage, rest.hasNextPage]).toEqual([true, false]);
    });
  });

  it('finds mandates by person and by enterprise', async () => {
    const { story, hawi } = registered();
    await lookAt(story, async ({ directory }) => {
      const mandates = await directory.mandatesOfPerson(hawi);
      expect(mandates).toMatchObject([{ enterpriseId: tolosa, scopes: ['COMMIT'], end: null, endedAt: null }]);
      expect(await directory.mandatesOfEnterprise(tolosa)).toEqual(mandates);
      expect(await directory.mandatesOfEnterprise(bekele)).toEqual([]);
    });
  });

  it('returns no entries of another association', async () => {
    await lookAt(registered().story, async (_, files) => {
      const { directory } = files.of(elsewhere);
      expect(await directory.association()).toBeUndefined();
      expect(await directory.enterprisesById([tolosa])).toEqual([]);
      expect((await directory.enterprises({ first: 10 })).entries).toEqual([]);
    });
  });
});

describe('In the directory of parties', () => {
  it('a membership that ended and was taken up again keeps its history', async () => {
    const { story } = registered();
    const [april, may, june] = [30, 60, 90].map((count) => later(morning, days(count)));
    const leaves = (enterpriseId: EnterpriseId) => story.does(EndMembership, { enterpriseId, reason: 'Moved.' });
    story.world.now = april!;
    leaves(tolosa);
    story.world.now = may!;
    story.does(AdmitMember, { enterpriseId: tolosa });
    leaves(bekele);
    const members = await lookAt(story, ({ directory }) =>
      directory.enterprises({ first: 10 }, { membership: 'MEMBER' }),
    );
    expect(members.entries.map(({ id }) => id)).toEqual([tolosa, chala]);
    story.world.now = june!;
    leaves(tolosa);
    const [former] = await lookAt(story, ({ directory }) => directory.enterprisesById([tolosa]));
    expect(former).toMatchObject({ membership: 'FORMER' });
    expect(former!.memberships).toEqual([
      { start: morning, end: april },
      { start: may, end: june },
    ]);
  });

  it('an erased person has neither name nor contact', async () => {
    const { story, hawi, mandateId } = registered();
    story.does(EndMandate, { enterpriseId: tolosa, mandateId });
    story.does(EraseEntry, { id: hawi, reason: 'OBJECTION' });
    const [person] = await lookAt(story, ({ directory }) => directory.personsById([hawi]));
    expect(person).toMatchObject({ name: null, phone: null, email: null, erasedAt: morning });
  });

  it('an erased enterprise and an erased supplier lose their names and keep all their other data', async () => {
    const { story, adama } = registered();
    const reason = 'LEGAL_OBLIGATION';
    story.does(EndMembership, { enterpriseId: tolosa, reason: 'Moved.' });
    story.does(EraseEntry, { id: tolosa, reason });
    story.does(DeactivateSupplier, { supplierId: adama });
    story.does(EraseEntry, { id: adama, reason });
    const [enterprise] = await lookAt(story, ({ directory }) => directory.enterprisesById([tolosa]));
    expect(enterprise).toMatchObject({ name: null, sector: 'Edible oil', clusterId: oilCluster });
    const [supplier] = await lookAt(story, ({ directory }) => directory.suppliersById([adama]));
    expect(supplier).toMatchObject({ name: null, id: adama });
  });

  it('roles, stages, mandates and suppliers show their latest state', async () => {
    const { story, hawi, mandateId, adama } = registered();
    story.does(GrantRole, { personId: hawi, role: 'INSPECTOR' });
    story.does(ConfirmRole, { personId: hawi, role: 'INSPECTOR', identity }, treasurer);
    story.does(RevokeRole, { personId: inspector, role: 'INSPECTOR' });
    story.does(ChangeClusterStage, { clusterId: oilCluster, stage: 'UNDERPERFORMING' });
    story.does(EndMandate, { enterpriseId: tolosa, mandateId });
    story.does(DeactivateSupplier, { supplierId: adama });
    await lookAt(story, async ({ directory }) => {
      const { grants } = (await directory.association())!;
      const inspectors = grants.filter(({ role }) => role === 'INSPECTOR');
      expect([inspectors, grants.length]).toEqual([[{ personId: hawi, role: 'INSPECTOR' }], officers.length]);
      const [cluster] = await directory.clustersById([oilCluster]);
      expect(cluster).toMatchObject({ stage: 'UNDERPERFORMING', sector: 'Edible oil' });
      expect((await directory.mandatesOfPerson(hawi))[0]!.endedAt).not.toBeNull();
      expect(await directory.suppliersById([adama])).toMatchObject([{ status: 'INACTIVE' }]);
    });
  });
});
