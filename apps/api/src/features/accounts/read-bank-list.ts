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
  const hasText = typeof text === 'string';
  const hasFile = typeof file === 'string';
  if (hasText === hasFile) throw badInput('Send either `text` or `file`.');
  const { currency, timeZone } = await requireAssociation(models);
  const choices = checkedChoices(args.choices, bank.meanings);
  const list = await readListInThread(bank, {
    content: decodeContent(args),
    // With `isUnattended`, the parser asks how the list shows fees only if the list leaves that unclear.
    known: { currency, decimals: currencyDigits(currency), isUnattended: true },
    choices: withAnswers(choices, { DAY_ORDER: dayOrder, DECIMAL_MARK: decimalMark }),
  }).catch(refuseUnreadable);
  const affirmed = new Set(choices.answers?.filter(({ answer }) => answer === 'YES').map(({ question }) => question));
  return { ...list, currency, timeZone, affirmed, rows: withFeeRows(list.rows) };
}

export type BankList = Awaited<ReturnType<typeof readBankList>>;

/** What a client is told about a list that can be read in several ways. */
interface Clarification {
  /** The name in the error's `extensions.question`. */
  readonly question: string;
  readonly message: string;
}

const unclearColumns: Clarification = {
  question: 'COLUMNS',
  message:
    'It is not clear which column has the day of booking, the amounts received or those paid out. Say so in `choices`.',
};

/** The messages for ambiguities that stop the reading. The keys are the codes of the parser's questions and remarks. */
const clarifications: Readonly<Record<string, Clarification>> = {
  DAY_ORDER: {
    question: 'DAY_ORDER',
    message: 'The list does not show whether the day or the month comes first. Set `dayOrder`.',
  },
  DECIMAL_MARK: { question: 'DECIMAL_MARK', message: 'The list does not show its decimal mark. Set `decimalMark`.' },
  MONEY_IN: {
    question: 'COLUMNS',
    message: 'It is not clear which mark stands for money received. Answer MONEY_IN in `choices`.',
  },
  NO_COLUMN: unclearColumns,
  NO_DIRECTION: unclearColumns,
};

/**
 * Returns what the client is told about an open question. A question that is not in `clarifications` is reported under
 * its own code, or under COLUMNS if it is about a column.
 */
function describeQuestion({
  code,
  values,
  options = [],
}: Remark & { readonly options?: readonly string[] }): Clarification {
  const clarification = clarifications[code];
  if (clarification) return clarification;
  const advice = `Answer ${code} in \`choices.answers\` with one of ${options.join(', ')}.`;
  const cause = code.startsWith('MISMATCH:')
    ? `Row ${values['row']} contradicts the other figures, which give ${values['sum']}.`
    : 'The list can be read in several ways.';
  return {
    question: code.startsWith('COLUMN:') ? 'COLUMNS' : code,
    message: `${cause} ${advice}`,
  };
}

const hasClarification = ({ code }: Remark): boolean => code in clarifications;

/** Whether a question concerns only single rows. Those rows are listed as not read, and the other rows are read. */
const isAboutSingleRows = (code: string): boolean => code.startsWith('EXTRA_CELL') || code.startsWith('STATUS:');

/** The payments of a list, each with its remarks. @throws Fault BAD_USER_INPUT if it can be read in several ways */
export function requirePayments(list: BankList) {
  const payments = list.rows.flatMap(({ value, place, remarks }) => (value ? { ...value, place, remarks } : []));
  const firstRow = list.columns.flatMap(({ examples }) => examples.slice(0, 1)).join(' / ');

  const listFaults = firstRow ? list.faults : [];
  const unanswered = list.questions.filter(({ answer, code }) => !answer && !isAboutSingleRows(code));
  const rowRemarks = payments.length === 0 ? list.rows.flatMap(({ remarks }) => remarks) : [];
  const obstacle = listFaults.find(hasClarification) ?? unanswered[0] ?? rowRemarks.find(hasClarification);
  if (!obstacle) return payments;

  const { question, message } = describeQuestion(obstacle);
  const example = obstacle.values['text'] || firstRow;
  throw badInput(`${message} The list says: ${example}`, { question, example });
}
