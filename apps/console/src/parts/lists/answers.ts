// The preview of an imported list asks questions, such as whether its prices include tax. This file says what an answer
// is about, and whether it is remembered for the next list.
import { partition, uniqBy } from 'es-toolkit';
import type { ListChoices } from '@jointly/tables';

type Answer = NonNullable<ListChoices['answers']>[number];

/** The API remembers at most this many answers for one layout of columns. */
const mostRemembered = 200;

/** Removes the subject from the code of a question: "TAX_KEY:2" becomes "TAX_KEY". */
export function withoutSubject(code: string): string {
  const [kind = ''] = code.split(':');
  return kind;
}

/**
 * Whether an answer is an exception. A person can give one value for all rows, such as a tax rate. An exception gives
 * a single row another value, or another choice than its group has.
 */
export const isAboutOneRow = (question: string): boolean => /^ROW(?:_IS)?:/.test(question);

/** These questions ask how a group of rows is read: its unit, its direction, its kind, or what its figures are. */
const groupQuestions = [
  'GROUP',
  'PRICE_PER',
  'PRICE_OF_PIECE',
  'TAX_FIGURES',
  'DISCOUNT_FIGURES',
  'PLAIN_AMOUNTS',
  'DIRECTION',
  'KIND',
  'KIND_OF',
];

export const isAboutGroup = (question: string): boolean => groupQuestions.includes(withoutSubject(question));

/** Whether a question asks for the tax rate of a category. */
export const isAboutCategory = (question: string): boolean => question.startsWith('TAX_OF:');

/** Whether a question asks where the table is in the file, or which encoding the file has. */
export const isAboutSource = (question: string): boolean => ['ENCODING', 'SHEET', 'HEADING_ROW'].includes(question);

/**
 * These answers overrule what one row or note says. The next list may say something else, so they are not remembered.
 * An entry is a question, with any answer, or a question and one answer after a space.
 */
const answersForOneList = [
  'ALL:date',
  'ALL:day',
  'ALL:price',
  'ALL:payer',
  'EXTRA_CELL',
  'TABS',
  'HIDDEN_ROWS',
  'SAME_TEXT ONE',
  'NAME_ONLY',
  'CATEGORIES HEADINGS',
  'TWO_PRICES',
  'WITH_TAX NO',
  'PACK_IN_WORDS COUNT',
  'SLASH_IN_PRICE PER',
  'SHARED_COST CORRECT',
  'SHARED_COST LEAVE_OUT',
  'SHARED_COST EQUALLY',
];

/** Nor are the answers to these questions remembered, whatever their subject. */
const questionsForOneList = [
  'MISMATCH',
  'ACTION_TWICE',
  'REPAYMENT',
  'OWN_SHARE',
  'COST_FROM',
  'MISSING_PEOPLE',
  'DATE_OF',
  'DATE_IN_TEXT',
  'INVOICE_COST',
  'TURNED',
  'MINUS',
  'RECORD',
  'NEW_PAYMENT',
  'KIND',
  'CELLS',
  'FIRST_ROW',
  'REPEATED',
  'YEAR',
  'DATE_ABOVE',
  'PART_OF',
  'MEMBER_TWICE',
  'TICKED',
  'CASE_SIZE',
  'CURRENCY',
  'HEADING_MEASURE',
];

/** Whether an answer also holds for the next list. */
export function isLasting({ question, answer }: Answer): boolean {
  if (isAboutOneRow(question) || questionsForOneList.includes(withoutSubject(question))) return false;
  const questionAndAnswer = `${withoutSubject(question)} ${answer}`;
  const isForOneList = answersForOneList.includes(question) || answersForOneList.includes(questionAndAnswer);
  return !isForOneList;
}

/** The number of exceptions is remembered under this name. The exceptions themselves don't fit the next list's rows. */
const exceptionCountKey = 'ROW_EXCEPTIONS';

/** How many rows of an earlier list had an exception from a value for all rows. */
export const countEarlierExceptions = ({ answers }: ListChoices = {}): number =>
  Number(answers?.find(({ question }) => question === exceptionCountKey)?.answer ?? 0);

/**
 * The answers to remember for the next list. An earlier answer stays until it is replaced.
 * @param repeatsRows whether the next list has the same rows again, as a price list has and a bank statement has not
 */
export function chooseAnswersToRemember(
  answers: readonly Answer[],
  earlier: readonly Answer[] = [],
  repeatsRows = false,
): Answer[] {
  const isMissedLater = ({ question }: Answer) => (repeatsRows ? isAboutOneRow(question) : question.startsWith('ROW:'));
  const count = answers.filter(isMissedLater).length;
  const exceptions = count > 0 ? [{ question: exceptionCountKey, answer: `${count}` }] : [];
  const earlierAnswers = earlier.filter(({ question }) => question !== exceptionCountKey);
  const newestAnswers = uniqBy([...exceptions, ...answers, ...earlierAnswers], ({ question }) => question);
  const lastingAnswers = newestAnswers.filter(isLasting);
  // The answers about the source come first, so that the limit never drops them.
  const [aboutSource, aboutContent] = partition(lastingAnswers, ({ question }) => isAboutSource(question));
  return [...aboutSource, ...aboutContent].slice(0, mostRemembered);
}
