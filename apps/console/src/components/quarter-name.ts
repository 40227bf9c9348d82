import type { Visit } from '../visit';

/** Names the calendar quarter of a moment, such as "Q1 2026". */
export function nameQuarter({ t, format }: Visit, at: string): string {
  const [year = '', month] = format.field(at).split('-');
  return t('chart.quarter', { quarter: Math.ceil(Number(month) / 3), year });
}
