// Undoing takes as many people as doing. Every way to mend a command of two people takes two people, or says why not.
import { allCommands } from '@jointly/domain';
import { authority } from './areas/authority';
import { buying } from './areas/buying';
import { machines } from './areas/machines';
import { money } from './areas/money';
import { parties } from './areas/parties';
import { selling } from './areas/selling';
import type { Area } from './ways';

/** `two-people.spec.ts` checks that each command does what its description says. */
const byOnePerson = new Set(
  allCommands.filter(({ description }) => description.includes('One person is enough')).map(({ type }) => type),
);

/** Each key is the reason for some exceptions. In its value, `A>B` means that one person may mend command A by B. */
const aloneBecause: Readonly<Record<string, string>> = {
  'It protects by ending a right or a way to sign in, which can’t wait.': `
    AppointDelegate>EndMandate ConfirmMandate>EndMandate PrepareSignInSheet>SignOutEverywhere
    CreateProgramKey>RevokeProgramKey ApproveProgramKey>RevokeProgramKey ResumeProgramKey>RevokeProgramKey
    ConfirmLostPhone>CancelLostPhone JoinEntries>SeparateEntries
    EndConflictOfInterest>StateConflictOfInterest EndSupplierInterest>StateSupplierInterest`,
  'It only stops data from being given away or destroyed.':
    'AllowArchive>WithdrawLeavingConsent AllowErasure>WithdrawLeavingConsent',
  'It only ends the right to order under the agreement. What was ordered stays owed.':
    'ProposeSupplyTerms>EndSupplyAgreement',
  'The member does both by itself. Two people are needed only to bind it from a paper.': `
    JoinNetwork>LeaveNetwork WithdrawFromPurchase>RegisterDemand JoinRun>LeaveRun ConfirmBooking>ReleaseBooking
    RequestBooking>ReleaseBooking RequestBookingByPhone>ReleaseBooking ExtendBooking>RecordReturn
    RequestRecurringBooking>ReleaseBooking`,
  'It moves no money: nobody has read a bid, and nothing is awarded.':
    'InviteSuppliers>WithdrawInvitation MoveBidDeadline>WithdrawInvitation',
  'All bills stay until somebody who did not record the delivery has inspected it again.':
    'InspectDelivery>WithdrawInspection',
  'The goods still waited for the member’s yes, and were not billed.': 'RecordRoundExtra>WithdrawRoundTaking',
  'It changes only words. The bills stay as they were approved.':
    'ProposeDues>EditBatchTitle ProposeCharges>EditBatchTitle',
  'It enters the thing anew, which took one person the first time too.':
    'WithdrawGrant>RecordGrant WithdrawGuaranteeClaim>CallGuarantee DismissPaymentNotice>ReportPayment',
};

const excused = Object.values(aloneBecause).flatMap((pairs) => pairs.trim().split(/\s+/));

function listUndoneAlone(area: Area): string[] {
  const pairs: string[] = [];
  for (const [type, { commands = [] }] of Object.entries(area)) {
    if (byOnePerson.has(type)) continue;
    for (const way of commands) {
      // A way may also name a field, as in `RecordSaleDelivery.corrects`.
      const [mendingCommand = ''] = way.split('.');
      if (byOnePerson.has(mendingCommand)) pairs.push(`${type}>${way}`);
    }
  }
  return pairs;
}

const undoneAlone = [parties, authority, buying, machines, selling, money].flatMap(listUndoneAlone);

it('A command that needs two people can only be undone by two people, unless an exception is listed', () => {
  expect(undoneAlone.filter((pair) => !excused.includes(pair))).toEqual([]);
});

it('Every listed exception to the rule that undoing needs two people is still needed', () => {
  expect(excused.filter((pair) => !undoneAlone.includes(pair))).toEqual([]);
});

it('The check that undoing needs two people reports a payment that one person could undo alone', () => {
  const area = {
    EnterPayment: { commands: ['ReverseItem', 'SetCategory'] },
    SetCategory: { commands: ['SetCategory'] },
  };
  expect(listUndoneAlone(area)).toEqual(['EnterPayment>SetCategory']);
});
