// Asks about an entry whose date looks like a mistyped year.
import { days } from '@jointly/kernel';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { shift } from '../../texts/moments';

const longAgo = days(300);

/**
 * Returns a function that asks the person to confirm a date more than 300 days ago in the field with this name. The
 * question is not shown beside that field, where it would hide other questions about the date.
 */
export const askAboutYear =
  (name: string): Ask =>
  (form, { format }) => {
    const paidAt = format.moment(readText(form, `${name}.start`), 'start');
    // An unreadable day needs no question, since the API refuses it.
    if (typeof paidAt !== 'string' || paidAt >= shift(format.now, -longAgo)) return [];
    return [question('DATE_LONG_AGO', paidAt, { day: format.dayAndYear(paidAt) })];
  };
