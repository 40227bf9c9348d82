import type { Check } from '../../forms/define-form';
import { unclear } from '../../texts/typed';

/** Refuses a form in which none of the tick boxes with this name is ticked. */
export const requireTicked =
  (name: string): Check =>
  (form) =>
    form.has(name) ? form : unclear('NOTHING_TICKED', {});
