import { later, days, type AnyCommandDefinition, type JsonObject, type PersonId } from '@jointly/kernel';
import { associationStream, enterpriseStream } from '../../framework/streams';
import {
  cda,
  committee,
  coordinator,
  delegateAppointed,
  delegateOf,
  enterpriseRegistered,
  inspector,
  memberAdmitted,
  memberId,
  morning,
  paper,
  PurchaseStory,
  testAssociation,
  roleGranted,
  supplierId,
  treasurer,
  verifier,
} from '../../testing';
import * as commands from './commands';

const officers = { coordinator, treasurer, inspector, verifier, committee, cda };
type Officer = keyof typeof officers;

const story = new PurchaseStory().open();
const kg = story.kg(1);
const price = story.price('1');
const amount = story.money(1);
const schedule = [{ from: '0', unitPrice: price }];
const expiresAt = later(morning, days(9));
const reason = 'Because.';

/** Who may ask for what; everybody else is told to ask somebody. */
const matrix: [AnyCommandDefinition, JsonObject, Officer[]][] = [
  [commands.ChangeTerms, { terms: story.terms, termsVersion: 1 }, ['coordinator']],
  [commands.InviteEnterprises, { enterpriseIds: [memberId(1)] }, ['coordinator', 'cda']],
  [commands.CloseDemand, {}, ['coordinator']],
  [
    commands.DeclareBaseline,
    { basis: 'STANDALONE', schedule, source: 'List', quotedAt: morning, evidence: paper },
    ['coordinator', 'cda'],
  ],
  [commands.VerifyBaseline, { baselineId: 'baseline_1' }, ['verifier']],
  [commands.RejectBaseline, { baselineId: 'baseline_1', reason }, ['verifier']],
  [
    commands.RecordOffer,
    { supplierId, tiers: schedule, charges: [], expiresAt, evidence: paper },
    ['coordinator', 'cda'],
  ],
  [commands.AwardDirectly, { offerId: 'offer_1', reason }, ['coordinator']],
  [commands.ApproveAward, {}, ['coordinator', 'committee']],
  [commands.ConfirmPurchase, {}, ['coordinator']],
  [commands.RecordDelivery, { quantity: kg }, ['coordinator', 'cda']],
  [commands.InspectDelivery, { deliveryId: 'delivery_1', accepted: kg, rejected: kg }, ['inspector']],
  [commands.WithdrawInspection, { deliveryId: 'delivery_1', reason }, ['inspector']],
  [commands.DeclareDeliveryComplete, {}, ['coordinator']],
  [
    commands.RecordInvoice,
    { supplierId, number: '1', lines: [{ kind: 'GOODS', amount }], evidence: paper },
    ['treasurer'],
  ],
  [commands.AbsorbExcessCost, {}, ['coordinator', 'treasurer']],
  [commands.ApproveInvoice, { invoiceId: 'invoice_1', reason }, ['coordinator', 'treasurer']],
  [commands.RecordSettlement, { itemId: 'charge_1', settled: true }, []],
  [commands.ContinuePurchase, {}, []],
  [commands.CancelBulkPurchase, { reason }, ['coordinator']],
];

const codeFor = (at: PurchaseStory, definition: AnyCommandDefinition, data: JsonObject, actor: PersonId) =>
  at.tries(definition, data as never, actor).refusal?.code;

describe('permissions of officers in a bulk purchase', () => {
  const rows = matrix.map((row) => [row[0].type, ...row] as const);

  it.each(rows)('%s is only for officers with the named roles', (_type, definition, data, allowed) => {
    for (const [name, person] of Object.entries(officers)) {
      const at = new PurchaseStory().open();
      const forbidden = codeFor(at, definition, data, person) === 'NOT_PERMITTED';
      expect({ name, forbidden }).toEqual({ name, forbidden: !allowed.includes(name as Officer) });
    }
  });

  it.each(rows.filter(([type]) => /Award|Confirm|Complete|Invoice|Excess/.test(type)))(
    '%s is refused to a cluster development agent, whatever other role they have',
    (_type, definition, data) => {
      const at = new PurchaseStory().open();
      for (const role of ['COORDINATOR', 'TREASURER'] as const)
        at.world.tell(associationStream(testAssociation), roleGranted(cda, role));
      expect(codeFor(at, definition, data, cda)).toBe('CDA_IS_IMPARTIAL');
    },
  );
});

describe('permissions to act for a member in a bulk purchase', () => {
  const first = memberId(1);
  const bid = { enterpriseId: first, quantity: kg, termsVersion: 1 };
  const maximumLandedUnitPrice = price;

  /** With the phase in which each of them would be taken. */
  const memberCommands: [AnyCommandDefinition, JsonObject, () => PurchaseStory][] = [
    [commands.DeclineInvitation, { enterpriseId: first, reason: 'COST' }, () => new PurchaseStory().invite()],
    [commands.RegisterDemand, bid, () => new PurchaseStory().invite()],
    [commands.WithdrawFromPurchase, { enterpriseId: first, reason }, () => new PurchaseStory().demand()],
    [commands.MakeCommitment, { ...bid, maximumLandedUnitPrice }, () => new PurchaseStory().award()],
    [commands.WithdrawFromPurchase, { enterpriseId: first, reason }, () => new PurchaseStory().commit()],
  ];
  const rows = memberCommands.map((row) => [row[0].type, ...row] as const);

  it.each(rows)('%s is for its own delegate, or a coordinator with evidence', (_type, definition, data, tell) => {
    expect(codeFor(tell(), definition, data, delegateOf(memberId(2)))).toBe('NO_MANDATE');
    expect(codeFor(tell(), definition, data, coordinator)).toBe('EVIDENCE_NEEDED');
    expect(codeFor(tell(), definition, { ...data, evidence: paper }, coordinator)).toBeUndefined();
    expect(codeFor(tell(), definition, data, delegateOf(first))).toBeUndefined();
  });

  it.each(rows.filter(([type]) => /RegisterDemand|MakeCommitment/.test(type)))(
    '%s is only for members, not for former members',
    (_type, definition, data, tell) => {
      const at = tell();
      const ended = { type: 'MembershipEnded', data: { enterpriseId: first, reason } };
      at.world.tell(enterpriseStream(testAssociation, first), ended);
      expect(codeFor(at, definition, data, delegateOf(first))).toBe('NOT_A_MEMBER');
    },
  );

  it.each(rows.filter(([type]) => /Decline|RegisterDemand|MakeCommitment/.test(type)))(
    '%s is only for invited members',
    (_type, definition, data, tell) => {
      const at = tell();
      const late = memberId(99);
      at.world.tell(
        enterpriseStream(testAssociation, late),
        enterpriseRegistered(late),
        memberAdmitted(late),
        delegateAppointed(delegateOf(late), { enterpriseId: late }),
      );
      expect(codeFor(at, definition, { ...data, enterpriseId: late }, delegateOf(late))).toBe('NOT_INVITED');
    },
  );
});
