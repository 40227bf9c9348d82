// Short histories of joint actions. They have the commands that no tour and no released log has.
import * as cast from '@jointly/domain/testing';
import { committee, memberId, morning, paper, price, PurchaseStory, supplierId } from '@jointly/domain/testing';
import { daysAfter } from '@jointly/kernel';
import { bothWays, playLines, type Line } from './script';

const member = { enterpriseId: memberId(1) };
const offer = {
  supplierId,
  tiers: [{ from: '0', unitPrice: price('80') }],
  charges: [],
  deliveryDays: 5,
  expiresAt: daysAfter(morning, 60),
  evidence: paper,
};

function purchase() {
  const story = new PurchaseStory().award().commit();
  const [corrects] = story.purchase.offers.keys();
  return playLines(
    story,
    ...bothWays('CorrectEntry', { id: story.named.purchaseId, specification: 'Dry and clean' }),
    ...bothWays('RecordOffer', { ...offer, corrects }),
    ['StateConflictOfInterest', {}, committee],
    ['EndConflictOfInterest', { personId: committee }],
    ['CreateCluster', { name: 'Tanners' }],
    ...bothWays('CorrectCluster', { actionId: story.named.purchaseId }),
  );
}

function tender() {
  const story = new PurchaseStory().close().baseline();
  const invite: Line = [
    'InviteSuppliers',
    { supplierIds: [supplierId], closesAt: daysAfter(morning, 7), delivery: 'Our store' },
  ];
  playLines(
    story,
    invite,
    'WithdrawInvitation',
    invite,
    'ApproveInvitation',
    'RecordLinksSent',
    ...bothWays('MoveBidDeadline', { closesAt: daysAfter(morning, 10) }),
    'RecordBidDeadlineTold',
  );
  playLines(story.wait(9), 'RemindSuppliers');
  return playLines(story.wait(2), ['RecordOffer', offer], 'RejectPaperBid', ['RecordOffer', offer], 'ConfirmPaperBid');
}

const agreement = () =>
  playLines(
    new cast.RoundStory().agreed([cast.article('SALT', '5')]),
    ['StateSupplierInterest', {}, committee],
    ['EndSupplierInterest', { personId: committee }],
    'EndSupplyAgreement',
  );

function mark() {
  const story = new cast.MarkStory().licenses(1);
  story.applies(2);
  story.turnsDown(story.audits(2, 'APPLICATION', true));
  return playLines(
    story,
    ...bothWays('EditMarkProducts', { ...member, products: ['Leather sandals'] }),
    ...bothWays('WithdrawMarkLicence', member),
  );
}

const founding = () =>
  playLines(new cast.ConsortiumStory({ until: 'PROPOSED' }), [
    'MoveRegistrationDate',
    { registrationDueAt: daysAfter(morning, 300) },
  ]);

function consortium() {
  const story = new cast.ConsortiumStory();
  return playLines(
    story,
    ['CorrectRegistration', { registrationNumber: 'RC 2026-17' }],
    ['IssuePaymentRecord', { ...member, identity: 'Tolosa Oil Press', identityHash: 'a'.repeat(64) }],
    ['ShowPaymentRecord', { ...member, consortiumId: story.id }],
  );
}

export const actionStories = { purchase, tender, agreement, mark, founding, consortium };
