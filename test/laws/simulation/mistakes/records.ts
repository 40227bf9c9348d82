// Joint actions that are recorded afterwards.
import { uniq } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { etb, paper, price } from '@jointly/domain/testing';
import { daysBefore } from '@jointly/kernel';
import { listActions } from '../moves/course';
import { fitOutlays } from '../moves/outlays';
import { correcting, moveFirstRow, otherParty, otherSettlement, record } from '../moves/record';
import { findVersion, moveToDay, scaleAmounts, withdrawRecord } from '../moves/record';
import type { Play } from '../play';
import { corrects, courseOf, mistakeIn, wrongMember, type Episode, type Mistake, type Mistakes } from './mistake';

type Spoil = Mistake<domain.RecordInput>['spoil'];

const withRecord = (detour?: string): Episode => ({ act: courseOf(record, detour) });

/** The payers' amounts add up to the wrong total, or the record would be refused. */
const withOutlays =
  (spoil: Spoil): Spoil =>
  (right, factor) =>
    fitOutlays({ ...right, ...spoil(right, factor) });

const corrected = (spoil: Spoil, detour?: string) =>
  mistakeIn(domain.RecordJointAction, {
    episode: withRecord(detour),
    spoil: withOutlays(spoil),
    correction: corrects('recordId'),
  });

const enteredAgain = (spoil: Spoil) =>
  mistakeIn(domain.RecordJointAction, {
    episode: withRecord(),
    spoil: withOutlays(spoil),
    withdraw: ({ play, recorded }) => withdrawRecord(play, recorded('recordId')),
  });

const addCosts = correcting((old) => ({ ...old, costs: etb(50) }));

/** The record exists already, and this has happened to it. A second correction mends the first. */
const inCorrection = (spoil: Spoil, detour?: string) =>
  mistakeIn(domain.RecordJointAction, {
    episode: {
      prepare: courseOf(record, detour),
      act: (play) => void addCosts(play, listActions(play, record.kind)[0] ?? ''),
    },
    spoil: withOutlays(spoil),
  });

const wrongDay: Spoil = (right) => moveToDay(right, daysBefore(right.happenedAt, 40));

/** The first member is said to have paid a twentieth, which is less than its share. Nobody pays for a sale. */
const addPayer: Spoil = ({ kind, rows, partyMemberId }) => {
  const payerIds = uniq(rows.map(({ enterpriseId }) => enterpriseId)).filter((id) => id !== partyMemberId);
  const paidBy = payerIds.slice(0, 2).map((enterpriseId, index) => ({ enterpriseId, amount: etb(index ? 19 : 1) }));
  return kind === 'SALE' ? {} : { paidBy };
};

/** A member takes its objection back by confirming its row, which can begin a debt. So the others confirm in both plays. */
function confirmOtherRows(play: Play, recordId: string): void {
  for (const { enterpriseId, answer } of findVersion(play, recordId)?.parts ?? [])
    if (answer !== 'OBJECTED') play.member(domain.ConfirmRecordedAction, { recordId, enterpriseId });
}

export const recordMistakes: Mistakes = {
  'a record has a wrong amount': corrected(scaleAmounts),
  'a record has a wrong amount, and is paid': corrected(scaleAmounts, 'everybody pays'),
  'a record has a wrong tax': corrected((_right, factor) => ({ tax: etb(100 * factor) })),
  'a record has a wrong price alone': corrected((_right, factor) => ({ priceAlone: price(String(10 * factor)) })),
  'a record has the wrong paper': corrected(() => ({ comparisonEvidence: paper })),
  'a record has the wrong member': corrected(moveFirstRow),
  'a record names a payer that paid nothing': corrected(addPayer),
  'a record has the wrong choice about money': corrected(otherSettlement),
  'a record has a wrong amount, and is withdrawn': enteredAgain(scaleAmounts),
  'a record has a wrong day, and is withdrawn': enteredAgain(wrongDay),
  'a record has the wrong supplier, and is withdrawn': enteredAgain(otherParty),
  'a record’s correction has a wrong day': inCorrection(wrongDay),
  'a paid record’s correction has the wrong supplier': inCorrection(otherParty, 'everybody pays'),
  'a record’s correction has a wrong amount after a dispute': inCorrection(
    scaleAmounts,
    'mediators lower one of its bills',
  ),
  'a record’s correction has a wrong amount after a write-off': inCorrection(
    scaleAmounts,
    'one of its debts is written off',
  ),
  'the wrong member objects to a record': mistakeIn(domain.ObjectToRecordedAction, {
    episode: { ...withRecord('a member objects'), catchUp: confirmOtherRows },
    spoil: wrongMember,
    withdraw: ({ play, wrong: { recordId, enterpriseId } }) =>
      play.member(domain.ConfirmRecordedAction, { recordId, enterpriseId }),
    isOnePerMember: true,
  }),
};
