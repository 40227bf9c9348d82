// Asks about a payment whose date looks like a mistyped year.
import { days } from '@jointly/kernel';
import type { Ask } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import { shift } from '../../../texts/moments';

const longAgo = days(300);

/**
 * Makes the question for the date field with this name. The question is not tied to that field, so that it hides no
 * other question about the date.
 */
export const askAboutYear =
  (name: string): Ask =>
  (form, { format }) => {
    const paidAt = format.moment(readText(form, `${name}.start`), 'start');
    // The API says what is wrong with an unclear day.
    if (typeof paidAt !== 'string' || paidAt >= shift(format.now, -longAgo)) return [];
    return [question('DATE_LONG_AGO', paidAt, { day: format.dayAndYear(paidAt) })];
  };
