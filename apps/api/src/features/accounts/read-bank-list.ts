// Reads the bank statement in the arguments of a query.
import { currencyDigits } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { readListInThread, type Remark } from '@jointly/tables';
import { bank, withFeeRows } from '@jointly/bank-statements';
import { checkedChoices, decodeContent, refuseUnreadable, withAnswers } from '../../core/fields/list-choices';
import { badInput, forbidden } from '../../core/http/fault';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import type { BankRowsArgs } from './bank-list.args';
import { keepsBook } from './book-rights';

/** Reads the list for those who keep the books. @throws Fault FORBIDDEN, BAD_USER_INPUT */
export async function readBankList(viewer: Viewer, args: BankRowsArgs, models: ReadModels) {
  const { text, file, book, dayOrder, decimalMark } = args;
  if (!(await keepsBook(viewer, book))) throw forbidden('Only people who keep the books can use bank statements.');
  if ((typeof text === 'string') === (typeof file === 'string')) throw badInput('Send either `text` or `file`.');
  const { currency, timeZone } = await requireAssociation(models);
  const choices = checkedChoices(args.choices, bank.meanings);
  const list = await readListInThread(bank, {
    content: decodeContent(args),
    known: { currency, decimals: currencyDigits(currency), isUnattended: true },
    choices: withAnswers(choices, { DAY_ORDER: dayOrder, DECIMAL_MARK: decimalMark }),
  }).catch(refuseUnreadable);
  return { ...list, currency, timeZone, rows: withFeeRows(list.rows) };
}

type BankList = Awaited<ReturnType<typeof readBankList>>;

const columns =
  'It is not clear which column has the day of booking, the amounts received or those paid out. Say so in `choices`.';

/** The questions without whose answers nothing is read: the name in `extensions.question`, and what to do. */
const questions: Readonly<Record<string, readonly [question: string, message: string]>> = {
  DAY_ORDER: ['DAY_ORDER', 'The list does not show whether the day or the month comes first. Set `dayOrder`.'],
  DECIMAL_MARK: ['DECIMAL_MARK', 'The list does not show its decimal mark. Set `decimalMark`.'],
  MONEY_IN: ['COLUMNS', 'It is not clear which mark stands for money received. Answer MONEY_IN in `choices`.'],
  NO_COLUMN: ['COLUMNS', columns],
  NO_DIRECTION: ['COLUMNS', columns],
};

/** Other questions have the same name as in `choices`. */
function describeQuestion({ code, options = [] }: Remark & { readonly options?: readonly string[] }) {
  const toAnswer = `Answer ${code} in \`choices.answers\` with one of ${options.join(', ')}.`;
  const known = questions[code];
  return known ?? [code.startsWith('COLUMN:') ? 'COLUMNS' : code, `The list can be read in several ways. ${toAnswer}`];
}

/** The payments of a list, each with its remarks. @throws Fault BAD_USER_INPUT if it can be read in several ways */
export function requirePayments(list: BankList) {
  const payments = list.rows.flatMap(({ value, remarks }) => (value ? { ...value, remarks } : []));
  const firstRow = list.columns.flatMap(({ examples }) => examples.slice(0, 1)).join(' / ');
  const isKnown = ({ code }: Remark) => code in questions;
  const [open] = [
    ...(firstRow ? list.faults : []).filter(isKnown),
    // A row with a cell too many or an unknown status is listed as not read, and the others are read.
    ...list.questions.filter(({ answer, code }) => !answer && !/^(?:EXTRA_CELL|STATUS:)/.test(code)),
    ...(payments.length === 0 ? list.rows.flatMap(({ remarks }) => remarks) : []).filter(isKnown),
  ];
  if (!open) return payments;
  const [question, message] = describeQuestion(open);
  const example = open.values['text'] || firstRow;
  throw badInput(`${message} The list says: ${example}`, { question, example });
}
