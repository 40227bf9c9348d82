// What members paid for others, and what they were repaid.
import * as domain from '@jointly/domain';
import { etb } from '@jointly/domain/testing';
import { daysBefore } from '@jointly/kernel';
import { fitOutlays } from '../moves/outlays';
import { recordWithPayers } from '../moves/payers';
import { settleAction } from '../moves/payments';
import { moveFirstRow, scaleAmounts, withdrawRecord } from '../moves/record';
import { confirmAndRepay } from '../moves/repayments';
import { splitNew } from '../moves/split';
import type { Play } from '../play';
import { corrects, mistakeIn, neighbourOf, times, wrongMember } from './mistake';
import type { Episode, Mistake, Mistakes } from './mistake';

function episodeOf(open: (play: Play) => string, goOn: (play: Play, recordId: string) => void): Episode {
  return {
    act(play) {
      const recordId = open(play);
      goOn(play, recordId);
      return recordId;
    },
    catchUp: goOn,
  };
}

const refundedRecord = episodeOf((play) => recordWithPayers(play, 'BILLED'), settleAction);
const repaidRecord = episodeOf((play) => recordWithPayers(play, 'OUTSIDE'), confirmAndRepay);
const repaidSplit = episodeOf(splitNew, confirmAndRepay);

const inRecord = (episode: Episode, spoil: Mistake<domain.RecordInput>['spoil']) =>
  mistakeIn(domain.RecordJointAction, { episode, spoil, correction: corrects('recordId') });

const inSplit = (spoil: Mistake<domain.SplitInput>['spoil']) =>
  mistakeIn(domain.SplitExpense, { episode: repaidSplit, spoil, correction: corrects('recordId') });

const wrongPayers = ({ paidBy = [] }: domain.RecordInput) => ({
  paidBy: paidBy.map((outlay) => ({ ...outlay, ...wrongMember(outlay) })),
});

const wrongTotal = ({ paid }: domain.SplitInput, factor: number) => ({ paid: times(factor, paid) });

export const memberMistakes: Mistakes = {
  'a record has the wrong payers, who are refunded': inRecord(refundedRecord, wrongPayers),
  'a record has the wrong payers, who are repaid': inRecord(repaidRecord, wrongPayers),
  'payers are refunded a wrong amount': inRecord(refundedRecord, (right, factor) =>
    fitOutlays({ ...right, ...scaleAmounts(right, factor) }),
  ),
  'a split has a wrong amount': inSplit(wrongTotal),
  'a split has the wrong member': inSplit(moveFirstRow),
  'a split has a wrong day': inSplit(({ happenedAt }) => ({ happenedAt: daysBefore(happenedAt, 40) })),
  'a split has a wrong amount, and is withdrawn': mistakeIn(domain.SplitExpense, {
    episode: repaidSplit,
    spoil: wrongTotal,
    withdraw: ({ play, recorded }) => withdrawRecord(play, recorded('recordId')),
    isReliedOn: true,
  }),
  'a repayment has a wrong amount': mistakeIn(domain.MarkRepaid, {
    episode: { act: repaidSplit.act },
    spoil: ({ repayments }) => ({ repayments: repayments.map((mark) => ({ ...mark, total: times(0.5, mark.total) })) }),
  }),
  'a repayment is marked for the wrong member': mistakeIn(domain.MarkRepaid, {
    episode: { act: repaidSplit.act },
    spoil: ({ repayments }) => ({
      repayments: repayments.map(({ debtorId }) => ({ debtorId: neighbourOf(debtorId), total: etb(5) })),
    }),
    withdraw: ({ play, wrong }) => {
      const repayments = wrong.repayments.map((mark) => ({ ...mark, total: etb(0) }));
      return play.member(domain.MarkRepaid, { ...wrong, repayments });
    },
    isReliedOn: true,
    isOnePerMember: true,
  }),
};
