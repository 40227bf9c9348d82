// Asks about a payment whose date looks like a mistyped year.
import type { Ask } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import { shift } from '../../../texts/moments';

const longAgo = 300 * 86_400_000;

/** For the date field with this name. The question has no field, so that it hides no other question about the date. */
export const askAboutYear =
  (name: string): Ask =>
  (form, { format }) => {
    const paidAt = format.moment(readText(form, `${name}.start`), 'start');
    // The API says what is wrong with an unclear day.
    if (typeof paidAt !== 'string' || paidAt >= shift(format.now, -longAgo)) return [];
    return [question('DATE_LONG_AGO', paidAt, { day: format.dayAndYear(paidAt) })];
  };
