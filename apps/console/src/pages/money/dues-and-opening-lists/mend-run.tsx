// The forms that edit the title of an approved run, and correct its due date and amounts. A run charges or credits
// several members at once, as with dues, and has a line for each amount.
import { orThrow } from '@jointly/kernel';
import { groupBy, uniq } from 'es-toolkit';
import { Hidden, Input, MenuForm } from '../../../components';
import { CorrectedInput } from '../../../parts/corrections/compared-figures';
import type { Money } from '../../../texts/formatter';
import { useMemberVisit, useVisit } from '../../../visit';
import type { Book } from '../book';
import { mayChangeAccount } from '../correct/offer';
import type { Batch } from './batch.query';

interface Line {
  readonly kind: string;
  readonly amount: Money;
  readonly party: { readonly id: string } | null;
  readonly isReversed: boolean;
}

interface RunProps {
  readonly book: Book;
  readonly batch: Batch & { readonly lines: readonly Line[]; readonly proposal: object | null };
}

export function MendRun({ book, batch }: RunProps) {
  const { id: batchId, dues, status, proposal } = batch;
  const visit = useMemberVisit();
  const { t } = visit;
  if (!dues || status !== 'APPROVED' || !book.mayRecord) return null;
  const lines = batch.lines.filter(({ isReversed }) => !isReversed);
  const memberIds = uniq(lines.map(({ party }) => party?.id));
  // Correcting a run with a single member changes that member's account, which the member's own people may not do.
  const partyId = memberIds.length === 1 ? memberIds[0] : undefined;
  const areAllLinesBills = lines.every(({ kind }) => kind !== 'PAYABLE');
  const mayCorrect = areAllLinesBills && !proposal && mayChangeAccount(visit, book, partyId ? { id: partyId } : null);
  return (
    <>
      <MenuForm title={t('batch.editTitle')} mutation="editBatchTitle" values={{ batchId }} submit={t('common.save')}>
        <Input name="title" label={t('common.title')} hint={t('dues.titleHelp')} value={dues.title} />
      </MenuForm>
      {mayCorrect && (
        <MenuForm
          title={t('batch.correctRun')}
          mutation="correctBatch"
          values={{ batchId, partyId }}
          submit={t('mend.saveCorrection')}
        >
          <small>
            {t('batch.correctRunHelp')} {t('batch.otherMistakes')}
          </small>
          <Input name="dueAt" day="end" label={t('dues.dueOn')} value={dues.dueAt} />
          <AmountFields lines={lines} minimumCount={partyId ? 1 : 2} />
          <Input name="reason" />
        </MenuForm>
      )}
    </>
  );
}

/** Shows a field for each amount that at least `minimumCount` members pay. Rarer amounts are corrected line by line. */
function AmountFields({ lines, minimumCount }: { readonly lines: readonly Line[]; readonly minimumCount: number }) {
  const { t, format } = useVisit();
  const groups = Object.values(groupBy(lines, ({ kind, amount }) => `${kind} ${amount.amount}`));
  const sharedGroups = groups.filter((group) => group.length >= minimumCount);
  return sharedGroups.map((group, index) => {
    const { kind, amount } = orThrow(group[0], 'the first line of a group');
    const count = group.length;
    const rowPath = `amounts.${index}`;
    const wrongAmountFields = {
      [`${rowPath}.wrong.amount`]: format.typed(amount.amount),
      [`${rowPath}.wrong.currency`]: amount.currency,
    };
    return (
      <>
        <Hidden values={{ [`${rowPath}.kind`]: kind, ...wrongAmountFields }} />
        <CorrectedInput
          name={`${rowPath}.right`}
          label={t('batch.amountOfEach', { kind, count, currency: amount.currency })}
          currency={amount.currency}
          value={amount}
        />
      </>
    );
  });
}
