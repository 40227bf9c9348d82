import {
  days,
  later,
  type Command,
  type DomainEvent,
  type StreamState,
  type Policy,
  type PersonId,
} from '@jointly/kernel';
import { association } from '../parties/association/commands';
import { enterprise } from '../parties/enterprise/commands';
import { supplier } from '../parties/supplier/commands';
import { associationStream, enterpriseStream, supplierStream } from '../framework/streams';
import {
  anHourLater,
  coordinator,
  delegateAppointed,
  enterpriseRegistered,
  happened,
  hawi,
  memberPress,
  morning,
  paper,
  press,
  testAssociation,
  associationWith,
  roleGranted,
  stranger,
  supplierRegistered,
} from '../testing';
import {
  ConsentWithoutGround,
  determineConsent,
  isNotClusterAgent,
  requiresMandate,
  requiresMembership,
  requiresRole,
  supplierIsActive,
  type AssociationLookups,
  type EnterpriseLookups,
  type SupplierLookups,
  type OnBehalf,
} from '.';

type Parties = AssociationLookups & EnterpriseLookups & SupplierLookups;

const streams = {
  association: associationStream(testAssociation),
  enterprise: enterpriseStream(testAssociation, press),
  supplier: supplierStream(testAssociation, 'supplier_adama'),
};

/** The parties as these events make them. */
function parties(events: { [Name in keyof typeof streams]?: readonly DomainEvent[] }): Parties {
  const fold = <State>(
    name: keyof typeof streams,
    aggregate: { initial: State; evolve(state: State, event: never): State },
  ): StreamState<State> => {
    const history = (events[name] ?? []).map((event, revision) => happened(streams[name], revision, event));
    const state = history.reduce((before, event) => aggregate.evolve(before, event as never), aggregate.initial);
    return { stream: streams[name], revision: history.length - 1, state };
  };
  return {
    association: fold('association', association),
    enterprise: fold('enterprise', enterprise),
    supplier: fold('supplier', supplier),
  };
}

const asking = (actor: PersonId, data: OnBehalf = {}, now = anHourLater) => ({ actor, now, data }) as Command<OnBehalf>;

const answer = (policy: Policy<OnBehalf, unknown, Parties>, command: Command<OnBehalf>, known: Parties) =>
  policy(command, undefined, known)?.code;

const delegated = parties({ association: associationWith(), enterprise: memberPress(delegateAppointed(hawi)) });

describe('a mandate to make commitments for an enterprise', () => {
  const commit = requiresMandate('COMMIT');

  it('lets its delegate act', () => {
    expect(answer(commit, asking(hawi), delegated)).toBeUndefined();
    expect(determineConsent(asking(hawi), delegated, 'COMMIT')).toEqual({
      how: 'DELEGATE',
      mandateId: `mandate_${hawi}`,
    });
  });

  it('lets nobody else act', () => {
    expect(answer(commit, asking(stranger), delegated)).toBe('NO_MANDATE');
    expect(answer(commit, asking(stranger, { evidence: paper }), delegated)).toBe('NO_MANDATE');
  });

  it('gives no right outside its scopes, such as to vote', () => {
    expect(answer(requiresMandate('VOTE'), asking(hawi), delegated)).toBe('NO_MANDATE');
  });

  it('is valid from its start up to, but not including, its end', () => {
    const start = later(morning, days(1));
    const end = later(morning, days(2));
    const enterprise = memberPress(delegateAppointed(hawi, { start, end }));
    const known = parties({ association: associationWith(), enterprise });
    const at = (now: typeof start) => answer(commit, asking(hawi, {}, now), known);
    expect([at(later(start, -1)), at(start), at(later(end, -1)), at(end)]).toEqual([
      'NO_MANDATE',
      undefined,
      undefined,
      'NO_MANDATE',
    ]);
  });

  it('is not needed by a coordinator who records a commitment that the enterprise signed on paper', () => {
    expect(answer(commit, asking(coordinator), delegated)).toBe('EVIDENCE_NEEDED');
    expect(answer(commit, asking(coordinator, { evidence: paper }), delegated)).toBeUndefined();
    expect(determineConsent(asking(coordinator, { evidence: paper }), delegated, 'COMMIT')).toEqual({
      how: 'RECORDED_ON_BEHALF',
      evidence: paper,
    });
  });

  it('gives no right to a cluster development agent', () => {
    const known = { ...delegated, ...pick(parties({ association: associationWith(roleGranted(hawi, 'CDA')) })) };
    expect(answer(commit, asking(hawi), known)).toBe('CDA_IS_IMPARTIAL');
  });

  it('can’t be replaced by a signed form if a cluster development agent records it, even one who is a coordinator', () => {
    const both = associationWith(roleGranted(hawi, 'COORDINATOR'), roleGranted(hawi, 'CDA'));
    const known = parties({ association: both, enterprise: memberPress() });
    expect(answer(commit, asking(hawi, { evidence: paper }), known)).toBe('CDA_IS_IMPARTIAL');
  });

  it('gives no right once it is revoked', () => {
    const ended = { type: 'MandateEnded', data: { enterpriseId: press, mandateId: `mandate_${hawi}` } };
    const known = parties({ association: associationWith(), enterprise: memberPress(delegateAppointed(hawi), ended) });
    expect(answer(commit, asking(hawi), known)).toBe('NO_MANDATE');
  });

  it('needs the association and the enterprise to exist', () => {
    expect(answer(commit, asking(hawi), parties({}))).toBe('NOT_FOUND');
    expect(answer(commit, asking(hawi), parties({ association: associationWith() }))).toBe('NOT_FOUND');
  });

  it('gives no right for an erased enterprise', () => {
    const erased = { type: 'EntryErased', data: { subjectId: press, reason: 'OBJECTION' } };
    const known = parties({ association: associationWith(), enterprise: memberPress(delegateAppointed(hawi), erased) });
    expect(answer(commit, asking(hawi), known)).toBe('ENTERPRISE_ERASED');
    expect(answer(requiresMembership, asking(hawi), known)).toBe('ENTERPRISE_ERASED');
  });

  it('is required for a consent without a signed form: determineConsent throws if both are missing', () => {
    expect(() => determineConsent(asking(stranger), delegated, 'COMMIT')).toThrow(ConsentWithoutGround);
  });
});

const pick = ({ association }: Parties): AssociationLookups => ({ association });

describe('a policy', () => {
  it('can require that the actor holds one of several roles', () => {
    const known = parties({ association: associationWith(roleGranted(hawi, 'INSPECTOR')) });
    const inspect = requiresRole('INSPECTOR', 'COORDINATOR');
    expect([hawi, coordinator, stranger].map((actor) => answer(inspect, asking(actor), known))).toEqual([
      undefined,
      undefined,
      'NOT_PERMITTED',
    ]);
  });

  it('can require that the actor is not a cluster development agent', () => {
    const known = parties({ association: associationWith(roleGranted(hawi, 'CDA')) });
    expect(answer(isNotClusterAgent, asking(hawi), known)).toBe('CDA_IS_IMPARTIAL');
    expect(answer(isNotClusterAgent, asking(stranger), known)).toBeUndefined();
  });

  it('can require that the enterprise is a member today', () => {
    const ended = { type: 'MembershipEnded', data: { enterpriseId: press, reason: 'Moved away.' } };
    const of = (...enterprise: readonly DomainEvent[]) =>
      answer(requiresMembership, asking(hawi), parties({ enterprise }));
    expect([of(), of(enterpriseRegistered()), of(...memberPress()), of(...memberPress(ended))]).toEqual([
      'NOT_FOUND',
      'NOT_A_MEMBER',
      undefined,
      'NOT_A_MEMBER',
    ]);
  });

  it('can require that the supplier is active', () => {
    const registered = supplierRegistered('supplier_adama');
    const gone = { type: 'SupplierDeactivated', data: { supplierId: 'supplier_adama' } };
    const of = (...events: readonly DomainEvent[]) =>
      answer(supplierIsActive, asking(hawi), parties({ supplier: events }));
    const erased = { type: 'EntryErased', data: { subjectId: 'supplier_adama', reason: 'OBJECTION' } };
    expect([of(), of(registered), of(registered, gone), of(registered, gone, erased)]).toEqual([
      'NOT_FOUND',
      undefined,
      'SUPPLIER_INACTIVE',
      'SUPPLIER_INACTIVE',
    ]);
  });
});
