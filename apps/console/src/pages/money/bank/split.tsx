// The fields with which a treasurer divides one row of a bank statement among several members, with a name and an
// amount on each line. `said` has the settings of the import's preview. Its setting `split.5` is the number of lines
// that are shown for row 5 of the file. split-form.ts reads the fields when the form is sent.
import { range } from 'es-toolkit';
import { Row } from '../../../components';
import { readText } from '../../../forms/form-text';
import { UpdateButton } from '../../../parts/lists/fields';
import type { TakenRow } from '../../../parts/lists/load-list';
import type { Said } from '../../../parts/lists/said';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import type { Match } from './bank.query';
import { encodePartyAndItems, encodePayment } from './encode';
import { findRest } from './recorded';
import { encodeParts } from './split-form';

const mostLines = 50;

interface RowProps {
  readonly row: TakenRow<Match>;
}

/** Returns 0 for a row that is not being split. A fee is never split, though it has the same `place` as its payment. */
export const countLines = ({ place, value }: TakenRow<Match>, said: Said): number =>
  value.isFee ? 0 : Math.min(mostLines, Number(said[`split.${place}`]) || 0);

const showLines = ({ place }: TakenRow<Match>, count: number): Said => ({ [`split.${place}`]: `${count}` });

/** The parts that the API suggests, as the form has them. The amount is empty if the bills don't show it. */
const listParts = ({ format }: MemberVisit, book: Book, { parts, direction }: Match) =>
  parts.map(({ party, items, amount }) => ({
    name: party?.name ?? '',
    choice: encodePartyAndItems(book, { party, direction }, items),
    amount: amount ? format.typed(amount.amount) : '',
  }));

/** Offers the suggested parts as one choice, if all their amounts are known. */
export function listSplitOptions(visit: MemberVisit, book: Book, match: Match) {
  const { t, format } = visit;
  const shares = match.parts.flatMap(({ party, amount }) =>
    amount ? `${format.name(party)} ${format.exact(amount)}` : [],
  );
  if (shares.length === 0) return [];
  const note = t('money.bank.split.suggested', { count: shares.length });
  return [{ value: encodeParts(listParts(visit, book, match)), party: joinWithCommas(...shares), note }];
}

export function SplitButton({ row }: RowProps) {
  const { t } = useMemberVisit();
  const { isFee, certainty, items, parts } = row.value;
  const surelyPaysBills = certainty === 'SURE' && items.length > 0;
  if (isFee || surelyPaysBills || certainty === 'ENTERED') return null;
  return <UpdateButton says={showLines(row, Math.max(2, parts.length))}>{t('money.bank.split.open')}</UpdateButton>;
}

/** A name and an amount for each part. What was typed stays when the preview is updated, unless the row has changed. */
export function SplitFields({ book, row, lineCount }: RowProps & { readonly book: Book; readonly lineCount: number }) {
  const visit = useMemberVisit();
  const { t, format, form } = visit;
  const { index } = row.value;
  const parts = listParts(visit, book, row.value);
  const isUnchanged = form?.get(`each.payments.${index}.with`) === encodePayment(row, visit, book);
  const readTyped = (field: string) => (isUnchanged ? (form.getAll(`split.${index}.${field}`) as string[]) : []);
  // The page comes back at the row whose button was pressed.
  const wasPressed = form && readText(form, 'ask') === JSON.stringify(showLines(row, lineCount));
  return (
    <fieldset>
      <legend>{t('money.bank.split.title', { amount: format.exact(findRest(row.value)) })}</legend>
      {parts.map(({ choice }) => (
        <input type="hidden" name={`split.${index}.suggested`} value={choice} />
      ))}
      <div class="pair parts">
        {range(lineCount).map((line) => (
          <>
            <div class="field">
              <input
                name={`split.${index}.name`}
                value={readTyped('name')[line] ?? parts[line]?.name}
                list="parties"
                placeholder={t('common.member')}
                aria-label={t('money.bank.split.member', { number: line + 1 })}
                autofocus={wasPressed && line === lineCount - 1}
              />
            </div>{' '}
            <div class="field">
              <input
                name={`split.${index}.amount`}
                value={readTyped('amount')[line] ?? parts[line]?.amount}
                inputMode="decimal"
                placeholder={t('common.amount')}
                aria-label={t('money.bank.split.amount', { number: line + 1 })}
              />
            </div>{' '}
          </>
        ))}
      </div>
      <Row>
        <UpdateButton says={showLines(row, lineCount + 1)}>{t('money.bank.split.add')}</UpdateButton>
        <UpdateButton says={showLines(row, 0)}>{t('money.bank.split.close')}</UpdateButton>
      </Row>
    </fieldset>
  );
}
